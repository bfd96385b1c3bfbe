//! The test provider's payment page: plain HTML without scripts. It stands in for Stripe's page in a shop that is not
//! live. The token in its URL is the only credential.

use std::sync::Arc;

use axum::Form;
use axum::extract::State;
use axum::extract::rejection::FormRejection;
use axum::http::{StatusCode, Uri};
use axum::response::{IntoResponse, Redirect, Response};
use domain::Language;
use gateway_core::paths::location;
use payments_client::hosted::{HostedPaymentsApi, TestPage, TestPageStatus, back_path, return_path, test_page_path};
use serde::Deserialize;
use service::{Caller, Error, Path};
use shop_settings::Shop;

use super::plain_page::{self, escape};
use crate::Gateway;

/// The page's form.
#[derive(Deserialize)]
pub struct Choice {
    outcome: Outcome,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Outcome {
    Pay,
    Decline,
}

/// `GET /test-payments/{token}`
pub async fn show(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(token): Path<String>,
    uri: Uri,
) -> Result<Response, Error> {
    let shop = gateway.config.shop.get()?;
    let page = match gateway.clients.payments.test_page(&caller, &token).await {
        Ok(page) => page,
        Err(error) => return failure(&gateway, &error),
    };
    let language = shop.language(page.language.as_deref().and_then(Language::spoken));

    let alert = (uri.query() == Some("declined")).then_some(language.text("The card was declined. You can try again."));
    Ok(document(StatusCode::OK, &shop, language, &content(&page, storefront(&gateway), language, alert)))
}

/// `POST /test-payments/{token}`
pub async fn submit(
    State(gateway): State<Arc<Gateway>>,
    caller: Caller,
    Path(token): Path<String>,
    form: Result<Form<Choice>, FormRejection>,
) -> Response {
    let Ok(Form(Choice { outcome })) = form else {
        return Error::invalid("outcome", "invalid", "send a form whose outcome is pay or decline").into_response();
    };
    let payments = &gateway.clients.payments;
    let page = match outcome {
        Outcome::Pay => payments.pay_test_page(&caller, &token).await,
        Outcome::Decline => payments.test_page(&caller, &token).await,
    };
    let target = match page {
        Ok(page) if page.status == TestPageStatus::Paid => {
            format!("{}{}", storefront(&gateway), return_path(page.order_id))
        }
        Ok(page) if page.status == TestPageStatus::Open => format!("{}?declined", test_page_path(&token)),
        Ok(_) => test_page_path(&token),
        Err(error) => return failure(&gateway, &error).into_response(),
    };
    Redirect::to(&location(&target)).into_response()
}

/// Returns the start of the storefront's URLs, which are relative without `SHOP_URL`.
fn storefront(gateway: &Gateway) -> &str {
    gateway.config.shop_url.as_deref().unwrap_or_default()
}

fn content(page: &TestPage, storefront: &str, language: Language, alert: Option<&str>) -> String {
    let (notice, back) = (language.text("This is a test. No money is charged."), language.text("Back to the shop"));
    let (state, link) = match page.status {
        TestPageStatus::Open => {
            let alert = alert.map(|text| format!(r#"<p role="alert">{text}</p>"#)).unwrap_or_default();
            let (pay, decline) = (language.text("Pay"), language.text("Simulate a declined card"));
            let buttons = format!(
                r#"<button name="outcome" value="pay">{pay}</button><button name="outcome" value="decline">{decline}</button>"#
            );
            (format!(r#"{alert}<form method="post">{buttons}</form>"#), back_path(page.order_id))
        }
        TestPageStatus::Paid => {
            (format!("<p>{}</p>", language.text("This order has been paid.")), return_path(page.order_id))
        }
        TestPageStatus::Expired => (
            format!("<p>{}</p>", language.text("This payment page has expired. You have not been charged.")),
            back_path(page.order_id),
        ),
    };
    let link = escape(storefront) + &link;
    let number = escape(page.order_number.as_deref().unwrap_or_default());
    let order = language.fill("Order {number}", &[("number", &number)]);
    let amount = page.amount.amount().replace('.', language.decimal_separator());
    let currency = page.amount.currency().code();
    format!(
        r#"<p class="test">{notice}</p><p>{order}</p><p class="amount">{amount} {currency}</p>{state}<a href="{link}">{back}</a>"#
    )
}

fn failure(gateway: &Gateway, error: &Error) -> Result<Response, Error> {
    let (shop, home) = (gateway.config.shop.get()?, escape(storefront(gateway)));
    let language = shop.language(None);
    let back = language.text("Back to the shop");
    let (status, text) = if error.status == StatusCode::NOT_FOUND {
        (StatusCode::NOT_FOUND, language.text("This payment page does not exist."))
    } else {
        tracing::warn!(?error, "a test payment page is unavailable");
        (
            StatusCode::SERVICE_UNAVAILABLE,
            language.text("Payments are unavailable at the moment. Reload this page to try again."),
        )
    };
    Ok(document(status, &shop, language, &format!(r#"<p>{text}</p><a href="{home}/">{back}</a>"#)))
}

fn document(status: StatusCode, shop: &Shop, language: Language, content: &str) -> Response {
    plain_page::page(status, shop, language, language.text("Test payment"), content)
}

#[cfg(test)]
mod tests {
    use domain::{Currency, Money, OrderId};

    use super::*;

    #[tokio::test]
    async fn names_are_escaped_and_only_an_open_page_has_a_form() {
        let shop = Shop { name: "Tea <b>& Co".to_owned(), ..Shop::default() };
        for status in [TestPageStatus::Open, TestPageStatus::Paid, TestPageStatus::Expired] {
            let amount = Money::parse("12.50", Currency::EUR).unwrap();
            let order_number = Some("<b>1".to_owned());
            let page = TestPage { order_id: OrderId::new(), order_number, language: None, amount, status };
            let response =
                document(StatusCode::OK, &shop, Language::German, &content(&page, "", Language::German, None));
            let html = axum::body::to_bytes(response.into_body(), usize::MAX).await.unwrap();
            let html = String::from_utf8_lossy(&html);
            assert!(html.contains("Tea &lt;b&gt;&amp; Co") && !html.contains("<b>"), "{html}");
            assert!(html.contains("12,50 EUR"), "{html}");
            assert_eq!(html.contains("<form"), status == TestPageStatus::Open, "{html}");
        }
    }
}
