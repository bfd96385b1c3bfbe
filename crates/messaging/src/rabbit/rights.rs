//! Least-privilege RabbitMQ permissions for each service's login.
//!
//! A service may publish to its own exchanges, consume its own queues, and send its messages to the retry queues that
//! all services share. Through the retry queues it could send to any queue, as it could on the Postgres transport. It
//! cannot consume another service's queue.

use events::topology::{Exchange, QUEUES, Queue};

use super::topology::{BACK, queues_exchange, tiers};

/// RabbitMQ permissions: three regular expressions over exchange and queue names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rights {
    /// Names that the login may declare and delete.
    pub configure: String,
    /// Exchanges that it may publish to, and queues that it may bind.
    pub write: String,
    /// Queues that it may consume, and exchanges that it may bind queues to.
    pub read: String,
}

/// Returns the permissions of a service. The gateway's match broker-generated queue names. A service that neither
/// publishes nor consumes gets none, but can still log in to check that the broker is up.
pub fn rights(service: &str) -> Rights {
    if service == "gateway" {
        let own = || vec![r"amq\.gen-.*".to_owned()];
        let read = own().into_iter().chain(Exchange::ALL.map(|exchange| exactly(exchange.name())));
        return Rights { configure: any_of(own()), write: any_of(own()), read: any_of(read.collect()) };
    }
    let queues: Vec<&Queue> = QUEUES.iter().filter(|queue| queue.service == service).collect();
    let published = Exchange::ALL.into_iter().filter(|exchange| exchange.publisher() == service);
    let own: Vec<String> =
        queues.iter().flat_map(|queue| [queue.name(), queue.dead_letter_queue()]).map(|name| exactly(&name)).collect();
    let dead: Vec<String> = queues.iter().map(|queue| exactly(&queue.dead_letter_exchange())).collect();
    let back = if queues.is_empty() { Vec::new() } else { vec![exactly(BACK)] };
    let retries = if queues.is_empty() { Vec::new() } else { tiers().map(|tier| exactly(&tier)).collect() };
    let sources: Vec<String> = queues.iter().flat_map(|queue| exchanges_of(queue.exchange)).collect();
    let publishes: Vec<String> = published.flat_map(exchanges_of).collect();
    Rights {
        configure: any_of(own.clone()),
        write: any_of([publishes, own.clone(), dead.clone(), back.clone(), retries].concat()),
        read: any_of([sources, own, dead, back].concat()),
    }
}

fn exchanges_of(topic: Exchange) -> [String; 2] {
    [exactly(topic.name()), exactly(&queues_exchange(topic))]
}

fn exactly(name: &str) -> String {
    name.replace('.', r"\.")
}

/// Joins patterns into one regular expression. With no patterns it matches no name.
fn any_of(patterns: Vec<String>) -> String {
    if patterns.is_empty() { "^$".to_owned() } else { format!("^({})$", patterns.join("|")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_service_that_neither_publishes_nor_consumes_has_no_permissions() {
        assert_eq!(rights("users"), Rights { configure: "^$".into(), write: "^$".into(), read: "^$".into() });
    }

    #[test]
    fn every_exchange_has_one_publisher_and_every_queue_one_reader() {
        let services = ["users", "products", "cart", "orders", "payments", "analytics", "gateway"];
        for exchange in Exchange::ALL {
            for name in exchanges_of(exchange) {
                let writers: Vec<&str> =
                    services.into_iter().filter(|service| allows(&rights(service).write, &name)).collect();
                assert_eq!(writers, [exchange.publisher()], "{name}");
            }
        }
        for queue in QUEUES {
            let name = exactly(&queue.name());
            let readers: Vec<&str> =
                services.into_iter().filter(|service| allows(&rights(service).read, &name)).collect();
            assert_eq!(readers, [queue.service], "{}", queue.name());
        }
    }

    fn allows(pattern: &str, name: &str) -> bool {
        pattern.trim_start_matches("^(").trim_end_matches(")$").split('|').any(|allowed| allowed == name)
    }
}
