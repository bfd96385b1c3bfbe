//! Requests to the app under test, with good and bad signatures.

use apps::{CallError, Message, Sender, protocol::Request};
use chrono::{TimeDelta, Utc};
use service::{Token, guarded_client::Hosts, signature::new_secret};

use super::report::{Checked, Report};

/// The app under test.
pub struct Target {
    sender: Sender,
    url: String,
    secret: Token,
}

impl Target {
    /// Allows private addresses, because the URL comes from this machine's user.
    pub fn new(url: &str, secret: Token) -> Target {
        Target { sender: Sender::new(Hosts::Any), url: url.to_owned(), secret }
    }

    /// Sends a request as the shop would.
    pub async fn send<R: Request>(&self, request: &R) -> Result<R::Reply, CallError> {
        self.sender.send(&self.url, std::slice::from_ref(&self.secret), request).await
    }

    /// Sends a request that must get a valid reply.
    pub async fn ask<R: Request>(&self, request: &R) -> Checked<R::Reply> {
        self.send(request).await.map_err(|error| format!("{}: {error}", R::TYPE))
    }

    /// Runs the checks of signatures.
    pub async fn check_signatures<R: Request>(&self, request: &R, report: &mut Report) {
        report.record("Refuses missing, wrong and old signatures", self.refuses_forgeries(request).await);
        report.record("Accepts either signature during a rotation", self.accepts_rotation(request).await);
    }

    /// Checks that each way of forging or replaying the request gets a 4xx status.
    async fn refuses_forgeries<R: Request>(&self, request: &R) -> Checked {
        let sign = |secret: &Token, age_min| {
            Message::signed(request, std::slice::from_ref(secret), Utc::now() - TimeDelta::minutes(age_min))
                .map_err(|error| error.to_string())
        };
        let valid = sign(&self.secret, 0)?;
        let forgeries = [
            ("no signature", Message { signature: None, ..sign(&self.secret, 0)? }),
            ("another secret's signature", sign(&new_secret(), 0)?),
            ("a changed body", Message { body: valid.body.replacen('{', r#"{"changed":true,"#, 1), ..valid }),
            ("a signature that is an hour old", sign(&self.secret, 60)?),
        ];
        for (flaw, message) in forgeries {
            let outcome = match self.sender.post(&self.url, message, R::TIMEOUT).await {
                Err(CallError::Status(400..=499)) => continue,
                Ok(_) | Err(CallError::Invalid(_)) => "the app accepted it".to_owned(),
                Err(error) => error.to_string(),
            };
            return Err(format!("a request with {flaw} must get a 4xx status, but {outcome}"));
        }
        Ok(())
    }

    /// Checks that the app finds its signature before and after that of another secret.
    async fn accepts_rotation<R: Request>(&self, request: &R) -> Checked {
        for secrets in [[new_secret(), self.secret.clone()], [self.secret.clone(), new_secret()]] {
            let reply = self.sender.send(&self.url, &secrets, request).await;
            reply.map_err(|error| format!("with two signatures in webhook-signature, {error}"))?;
        }
        Ok(())
    }
}
