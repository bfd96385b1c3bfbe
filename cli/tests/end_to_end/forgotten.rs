//! Password reset, from the request through the email to a login.

use serde_json::{Value, json};
use testkit::MailServer;

use crate::support::Shop;

const REGISTER: &str = "mutation($input: RegisterUserInput!) { registerUser(input: $input) { token } }";
const FORGOTTEN: &str =
    "mutation($input: RequestPasswordResetInput!) { requestPasswordReset(input: $input) { userErrors { code } } }";
const RESET: &str = "mutation($input: ResetPasswordInput!) {
    resetPassword(input: $input) { token user { email } userErrors { code } } }";
const LOGIN: &str = "mutation($input: LoginUserInput!) { loginUser(input: $input) { token userErrors { code } } }";

#[tokio::test]
async fn who_forgot_a_password_gets_in_by_a_letter() {
    let mut mail = MailServer::start().await;
    let settings =
        [("SMTP_URL", mail.url()), ("MAIL_FROM", "Teahouse <shop@shop.test>"), ("SHOP_URL", "https://shop.test")];
    let shop = Shop::with_settings(&settings, None).await;
    let ask = async |document: &str, input: Value| shop.client().graphql(document, json!({ "input": input })).await;
    assert_eq!(shop.client().graphql("{ passwordResetByMail }", json!({})).await["passwordResetByMail"], true);
    let (email, forgotten, chosen) = ("ada@reader.test", "a long enough password", "a password to remember");
    ask(REGISTER, json!({"email": email, "username": "ada", "password": forgotten})).await;

    for asked in ["nobody@reader.test", "Ada@Reader.test"] {
        let answer = ask(FORGOTTEN, json!({"email": asked, "language": "de-AT"})).await;
        assert_eq!(answer["requestPasswordReset"]["userErrors"], json!([]), "{answer}");
    }
    let letter = mail.next_email().await;
    assert_eq!((&*letter.to, letter.subject.as_str()), (&[email.to_owned()][..], "Passwort zurücksetzen"));
    let link = letter.text.lines().find_map(|line| line.strip_prefix("https://shop.test/reset-password#token="));
    let input = json!({"token": link.expect("a link"), "newPassword": chosen});
    let opened = ask(RESET, input.clone()).await;
    assert_eq!(opened["resetPassword"]["user"]["email"], email, "{opened}");
    assert_eq!(mail.next_email().await.subject, "Your password was changed");
    assert_eq!(ask(RESET, input).await["resetPassword"]["userErrors"][0]["code"], "INVALID_RESET_TOKEN");

    for (password, is_let_in) in [(forgotten, false), (chosen, true)] {
        let answer = ask(LOGIN, json!({"email": email, "password": password})).await;
        assert_eq!(answer["loginUser"]["token"].is_string(), is_let_in, "{answer}");
    }
}
