//! Password reset, from the request through the email to a login.

use serde_json::{Value, json};
use testkit::MailServer;

use crate::support::Shop;

const REGISTER: &str = "mutation($input: RegisterUserInput!) { registerUser(input: $input) { token } }";
const REQUEST_RESET: &str =
    "mutation($input: RequestPasswordResetInput!) { requestPasswordReset(input: $input) { userErrors { code } } }";
const RESET: &str = "mutation($input: ResetPasswordInput!) {
    resetPassword(input: $input) { token user { email } userErrors { code } } }";
const LOGIN: &str = "mutation($input: LoginUserInput!) { loginUser(input: $input) { token userErrors { code } } }";

#[tokio::test]
async fn an_emailed_link_resets_the_password_once() {
    let mut mail = MailServer::start().await;
    let settings =
        [("SMTP_URL", mail.url()), ("MAIL_FROM", "Teahouse <shop@shop.test>"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::with_settings(&settings, None).await;
    let mutate = async |document: &str, input: Value| shop.client().graphql(document, json!({ "input": input })).await;
    assert_eq!(shop.client().graphql("{ passwordResetByMail }", json!({})).await["passwordResetByMail"], true);
    let (email, forgotten, chosen) = ("ada@reader.test", "a long enough password", "a password to remember");
    mutate(REGISTER, json!({"email": email, "username": "ada", "password": forgotten})).await;
    assert_eq!(mail.next_email().await.subject, "Confirm your email address");

    for address in ["nobody@reader.test", "Ada@Reader.test"] {
        let response = mutate(REQUEST_RESET, json!({"email": address, "language": "de-AT"})).await;
        assert_eq!(response["requestPasswordReset"]["userErrors"], json!([]), "{response}");
    }
    let message = mail.next_email().await;
    assert_eq!((&*message.to, message.subject.as_str()), (&[email.to_owned()][..], "Passwort zurücksetzen"));
    let link = message.text.lines().find_map(|line| line.strip_prefix("https://shop.test/reset-password#token="));
    let input = json!({"token": link.expect("a link"), "newPassword": chosen});
    let opened = mutate(RESET, input.clone()).await;
    assert_eq!(opened["resetPassword"]["user"]["email"], email, "{opened}");
    assert_eq!(mail.next_email().await.subject, "Your password was changed");
    assert_eq!(mutate(RESET, input).await["resetPassword"]["userErrors"][0]["code"], "INVALID_RESET_TOKEN");

    for (password, succeeds) in [(forgotten, false), (chosen, true)] {
        let response = mutate(LOGIN, json!({"email": email, "password": password})).await;
        assert_eq!(response["loginUser"]["token"].is_string(), succeeds, "{response}");
    }
}
