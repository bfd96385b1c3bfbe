//! Mapping of service errors to GraphQL.
//!
//! An error that the user can correct is returned in the `userErrors` of a mutation's payload, with the REST error code
//! in upper case. In a query, an object that does not exist or is not the caller's is `null`. Everything else is a
//! top-level error with `extensions.code`: `UNAUTHENTICATED`, `FORBIDDEN`, `RATE_LIMITED`, `REQUEST_IN_FLIGHT`,
//! `UNAVAILABLE`, `INTERNAL`, or the code of a limit per network.

use std::sync::Arc;

use axum::http::StatusCode;
use graphql::input::Invalid;
use graphql::{Context, ErrorExtensionValues, ServerError, SimpleObject};
use service::{Error, FieldError, Found};

use crate::meter::Meter;

/// Why a mutation was rejected, for display to the user or in a form.
#[derive(Debug, Clone, PartialEq, Eq, SimpleObject)]
pub struct UserError {
    /// A stable, machine-readable code: the REST error code in upper case, e.g. EMAIL_ALREADY_EXISTS.
    pub code: String,
    /// The path of the invalid input field, e.g. ["shippingAddress", "city"]; null if the error is not about one field.
    pub field: Option<Vec<String>>,
    /// A human-readable description of the error.
    pub message: String,
}

impl UserError {
    /// Converts an error to one user error per invalid field, or to a single one if it names no field.
    pub fn of(error: &Error) -> Vec<UserError> {
        let code = error.code.to_uppercase();
        if error.fields.is_empty() {
            let field = field_of(&error.code).and_then(path);
            return vec![UserError { code, field, message: error.message.to_string() }];
        }
        let of_field = |field: &service::FieldError| UserError {
            code: code.clone(),
            field: path(&field.field),
            message: field.message.to_string(),
        };
        error.fields.iter().map(of_field).collect()
    }
}

/// Returns the input field for errors that name none because they depend on stored data, such as a duplicate email.
fn field_of(code: &str) -> Option<&'static str> {
    match code {
        "email_already_exists" => Some("email"),
        "username_already_exists" => Some("username"),
        "sku_already_exists" => Some("sku"),
        "slug_already_exists" => Some("slug"),
        "redirect_exists" => Some("from"),
        "redirect_loop" => Some("to"),
        "page_exists" => Some("slug"),
        "discount_code_taken" => Some("code"),
        "variant_already_exists" => Some("options"),
        "category_name_already_exists" => Some("name"),
        "staff_role_name_taken" | "customer_group_exists" | "location_already_exists" => Some("name"),
        "already_staff" | "customer_exists" => Some("email"),
        "quantity_too_large" => Some("quantity"),
        "payment_method_unavailable" => Some("payment_method"),
        "shipping_method_unavailable" => Some("shipping_method_id"),
        "destination_not_served" => Some("shipping_address.country_code"),
        _ => None,
    }
}

/// `shipping_address.city` → `["shippingAddress", "city"]`; `items[0].id` → `["items", "0", "id"]`.
fn path(field: &str) -> Option<Vec<String>> {
    let segments = field.split(['.', '[', ']']).filter(|segment| !segment.is_empty());
    let path: Vec<String> = segments.map(camel_case).collect();
    (!path.is_empty()).then_some(path)
}

fn camel_case(name: &str) -> String {
    let mut words = name.split('_').filter(|word| !word.is_empty());
    let mut camel = words.next().unwrap_or_default().to_owned();
    for word in words {
        let (first, rest) = word.split_at(word.chars().next().map_or(0, char::len_utf8));
        camel.push_str(&first.to_uppercase());
        camel.push_str(rest);
    }
    camel
}

/// Converts an error to a top-level GraphQL error. Server errors are logged here, once, and their cause is not exposed.
pub fn fault(error: Error) -> graphql::Error {
    if error.status.is_server_error() {
        tracing::error!(error = ?error, "a resolver failed");
    }
    let code = match error.status {
        StatusCode::UNAUTHORIZED => "UNAUTHENTICATED".to_owned(),
        StatusCode::FORBIDDEN => "FORBIDDEN".to_owned(),
        StatusCode::TOO_MANY_REQUESTS
            if matches!(
                &*error.code,
                "too_many_guests" | "too_many_declined_payments" | "too_many_gift_card_attempts"
            ) =>
        {
            error.code.to_uppercase()
        }
        StatusCode::TOO_MANY_REQUESTS => "RATE_LIMITED".to_owned(),
        StatusCode::SERVICE_UNAVAILABLE => "UNAVAILABLE".to_owned(),
        _ if error.is_domain() => error.code.to_uppercase(),
        _ => "INTERNAL".to_owned(),
    };
    let message = match code.as_str() {
        "INTERNAL" => "something went wrong on our side".to_owned(),
        _ => error.message.to_string(),
    };
    let mut extensions = ErrorExtensionValues::default();
    extensions.set("code", code);
    if let Some(after) = error.retry_after {
        extensions.set("retryAfter", after.as_secs().max(1));
    }
    graphql::Error { extensions: Some(extensions), ..graphql::Error::new(message) }
}

/// Returns the object, or `None` if it does not exist or is not the caller's. Any other error also gives `None`, and is
/// added to the response.
pub fn found<T>(ctx: &Context<'_>, asked: Result<T, Error>) -> Option<T> {
    or_null(ctx, asked.found()).flatten()
}

/// Adds a top-level error for the current field to the response, without failing the field.
pub fn add_field_error(ctx: &Context<'_>, error: Error) {
    if let Some(meter) = ctx.data_opt::<Arc<Meter>>() {
        meter.hold(error.message.len());
    }
    ctx.add_error(ctx.set_error_path(fault(error).into_server_error(ctx.item.pos)));
}

/// Turns an error into `None` and adds it to the response, for fields that another service resolves.
pub fn or_null<T>(ctx: &Context<'_>, asked: Result<T, Error>) -> Option<T> {
    asked.map_err(|error| add_field_error(ctx, error)).ok()
}

/// Whether an error belongs in `userErrors`. `request_in_flight` does not: the first request is still running and has
/// not been rejected, so the client must keep its idempotency key.
pub fn is_user_error(error: &Error) -> bool {
    error.is_domain() && error.code != "request_in_flight"
}

/// Converts a mutation's error to its `userErrors`, or else to a top-level error.
pub fn user_errors(error: Error) -> graphql::Result<Vec<UserError>> {
    if is_user_error(&error) { Ok(UserError::of(&error)) } else { Err(fault(error)) }
}

/// Splits a result into the object and the [`user_errors`].
pub fn settle<T>(result: Result<T, Error>) -> graphql::Result<(Option<T>, Vec<UserError>)> {
    match result {
        Ok(object) => Ok((Some(object), Vec::new())),
        Err(error) => Ok((None, user_errors(error)?)),
    }
}

/// Returns the value of a `Deferred` input. Errors: 422, with the invalid field.
pub fn valid<T>(input: Result<T, Invalid>) -> Result<T, Error> {
    match input {
        Ok(value) => Ok(value),
        Err(Invalid { path, message }) => Err(Error::invalid(path, "invalid", message)),
    }
}

/// Attributes an error to an input field.
pub fn at_field(mut error: Error, field: &str) -> Error {
    error.fields = Box::new([FieldError::new(field, error.code.clone(), error.message.clone())]);
    error
}

/// Sets `extensions.code` of an error that has none.
pub fn coded(mut error: ServerError, code: &str) -> ServerError {
    let extensions = error.extensions.get_or_insert_default();
    if extensions.get("code").is_none() {
        extensions.set("code", code);
    }
    error
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn code(error: Error) -> String {
        let error = fault(error);
        error.extensions.unwrap().get("code").unwrap().to_string()
    }

    #[test]
    fn faults_have_codes_and_keep_their_cause_to_themselves() {
        assert_eq!(code(Error::unauthenticated("token_expired", "expired")), "\"UNAUTHENTICATED\"");
        assert_eq!(code(Error::forbidden("no")), "\"FORBIDDEN\"");
        assert_eq!(code(Error::too_many_requests("slow down", Duration::from_secs(9))), "\"RATE_LIMITED\"");
        assert_eq!(code(Error::unavailable("pool is empty")), "\"UNAVAILABLE\"");
        assert_eq!(code(Error::bad_request("invalid_cursor", "no cursor of ours")), "\"INVALID_CURSOR\"");
        assert_eq!(code(Error::internal("relation users does not exist")), "\"INTERNAL\"");
        let upstream = Error::new(StatusCode::BAD_GATEWAY, "bad_gateway", "10.0.0.3 said no");
        assert_eq!(fault(upstream).message, "something went wrong on our side");
    }

    #[test]
    fn refusals_are_data_in_the_words_of_the_schema() {
        let refused = settle::<()>(Err(Error::conflict("email_already_exists", "taken"))).unwrap();
        let taken = UserError {
            code: "EMAIL_ALREADY_EXISTS".into(),
            field: Some(vec!["email".into()]),
            message: "taken".into(),
        };
        assert_eq!(refused, (None, vec![taken]));

        let city = FieldError::new("shipping_address.postal_code", "invalid", "must not be empty");
        let whole = FieldError::new("", "invalid", "one of both");
        let errors = UserError::of(&Error::validation(vec![city, whole]));
        assert_eq!(errors[0].field, Some(vec!["shippingAddress".to_owned(), "postalCode".to_owned()]));
        assert_eq!((errors[0].code.as_str(), errors[0].message.as_str()), ("VALIDATION_FAILED", "must not be empty"));
        assert_eq!(errors[1].field, None);
        assert_eq!(path("items[0].unit_price"), Some(vec!["items".into(), "0".into(), "unitPrice".into()]));
    }

    #[test]
    fn a_missing_login_is_no_refusal() {
        assert!(settle::<()>(Err(Error::unauthenticated("unauthenticated", "log in"))).is_err());
        assert!(settle::<()>(Err(Error::forbidden("admins only"))).is_err());
    }
}
