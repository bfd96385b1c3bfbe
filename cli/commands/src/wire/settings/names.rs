//! Warnings about misspelt environment variables, which would otherwise silently leave a default in effect.

use service::Env;

use crate::service_name::ServiceName;

/// Prefixes of Prost's variables, besides `<SERVICE>_`. Generic names such as `HOST` and `PORT` are not checked.
const FAMILIES: [&str; 18] = [
    "CONSOLE_CONN",
    "SECRETS_KEY",
    "PROST_",
    "DATABASE_POOL_",
    "EVENTS_KEPT_",
    "JWT_",
    "STRIPE_",
    "PAYPAL_",
    "BCRYPT_",
    "LOGIN_",
    "GUESTS_",
    "GRAPHQL_",
    "WEBSOCKET_",
    "IDEMPOTENCY_",
    "OPERATOR_",
    "SMTP_",
    "MAIL_",
    "BACKUP_",
];

/// Read by the command line itself.
const READ_ELSEWHERE: [&str; 2] = ["PROST_DATA_DIR", crate::invocation::CHECKOUT];

/// Warns of each variable that has one of Prost's prefixes but was never read, or that Kubernetes has overwritten. These
/// are no errors, because platforms and other programs use the same prefixes.
pub fn warnings(env: &Env) -> Vec<String> {
    let asked = env.asked();
    let mut names = env.names();
    names.sort();
    let warning = |name: String| {
        if !asked.contains(&name) && !READ_ELSEWHERE.contains(&name.as_str()) {
            Some(format!("{name} is not a setting of Prost, and is ignored; see docs/reference/configuration.md"))
        } else if is_linked_port(env, &name) {
            Some(format!("{name} is a Kubernetes service link, and is ignored; set enableServiceLinks: false"))
        } else {
            None
        }
    };
    names.into_iter().filter(|name| is_ours(name)).filter_map(warning).collect()
}

/// Whether a variable holds the address that Kubernetes injects for a Service, e.g. `CART_PORT=tcp://10.0.0.7:8082`.
pub fn is_linked_port(env: &Env, name: &str) -> bool {
    let is_link = |value: String| ["tcp://", "udp://", "sctp://"].iter().any(|scheme| value.starts_with(scheme));
    name.ends_with("_PORT") && env.get(name).is_some_and(is_link)
}

fn is_ours(name: &str) -> bool {
    if FAMILIES.iter().any(|family| name.starts_with(family)) {
        return true;
    }
    ServiceName::ALL.iter().any(|service| {
        let own = name.strip_prefix(&service.as_str().to_uppercase()).and_then(|rest| rest.strip_prefix('_'));
        own.is_some_and(|rest| !is_service_link(rest))
    })
}

/// Whether Kubernetes injects this name into every container, e.g. `CART_SERVICE_HOST` or `CART_PORT_8082_TCP_ADDR`.
fn is_service_link(rest: &str) -> bool {
    let port = |rest: &str| rest.starts_with(|first: char| first.is_ascii_digit());
    rest.starts_with("SERVICE_HOST") || rest.starts_with("SERVICE_PORT") || rest.strip_prefix("PORT_").is_some_and(port)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prosts_variables_are_recognised_by_their_prefix() {
        for name in ["ORDERS_PAYMENT_DEADLINE", "PROST_PORT", "JWT_SECRETS", "GRAPHQL_DEPTH", "CART_PORTS"] {
            assert!(is_ours(name), "{name}");
        }
        for name in ["PATH", "HOST", "CARTON", "DATABASE_HOST", "CART_SERVICE_HOST", "CART_PORT_8082_TCP_ADDR"] {
            assert!(!is_ours(name), "{name}");
        }
    }
}
