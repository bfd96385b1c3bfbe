//! Classification of SMTP failures. Only a clear rejection of the recipient is final, so an unfamiliar reply loses no email.

use lettre::Address;

/// The part of an SMTP session that failed.
#[derive(Clone, Copy)]
pub(crate) enum Step<'a> {
    /// Connecting, `EHLO`, `STARTTLS` or `AUTH`.
    Login,
    /// `MAIL FROM`.
    Sender,
    /// `RCPT TO`.
    Recipient(&'a Address),
    /// `DATA`, or the content after it.
    Content(&'a Address),
}

/// The effect of a failure on the queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    /// This email fails permanently.
    Fail,
    /// This email is retried later.
    Defer,
    /// This email waits until the server accepts the shop again, which is a problem. Other emails are still tried.
    Hold,
    /// All due emails wait for the server.
    Postpone,
}

/// The cause that a reply names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Cause {
    /// The shop's sender, login or right to relay.
    Shop,
    /// The number of emails that the shop may send.
    SendingLimit,
    /// The recipient does not exist.
    Address,
    /// A full or disabled mailbox, which may be the shop's own.
    Mailbox,
    /// A rule of the server.
    Policy,
    Unknown,
}

/// Reason why an email was not sent.
#[derive(Debug)]
pub(crate) struct Fault {
    pub effect: Effect,
    /// Whether the server rejects the shop's sender, login or right to relay, so that the operator must act.
    pub rejects_shop: bool,
    pub reason: String,
    /// The code and cause of a permanent rejection that may concern either side.
    ambiguity: Option<(u16, Cause)>,
}

impl Fault {
    /// Creates a failure that the mail server has no part in.
    pub fn local(effect: Effect, reason: impl ToString) -> Fault {
        Fault { effect, rejects_shop: false, reason: reason.to_string(), ambiguity: None }
    }

    /// Classifies a failure by the server's reply `code`, if there was one. Redacts the recipient's address, which
    /// servers echo and we must not log or store.
    pub fn of(step: Step<'_>, code: Option<u16>, text: &str) -> Fault {
        let is_permanent = code.is_some_and(|code| code >= 500);
        let (Step::Recipient(to) | Step::Content(to)) = step else {
            return Fault { rejects_shop: is_permanent, ..Fault::local(Effect::Postpone, text) };
        };
        let reason = redact(text, to.as_ref());
        let cause = cause(&redact(&reason, to.domain()));
        let effect = match (cause, step) {
            (Cause::SendingLimit, _) if code.is_some() => Effect::Hold,
            _ if !is_permanent => Effect::Defer,
            (Cause::Shop, _) => Effect::Hold,
            (Cause::Address, _) | (Cause::Mailbox, Step::Recipient(_)) => Effect::Fail,
            _ => Effect::Defer,
        };
        let is_ambiguous = is_permanent && matches!(cause, Cause::Mailbox | Cause::Policy | Cause::Unknown);
        let ambiguity = code.filter(|_| is_ambiguous).map(|code| (code, cause));
        Fault { effect, rejects_shop: is_permanent && effect != Effect::Fail, reason, ambiguity }
    }

    /// Whether the reply leaves open who is at fault.
    pub fn is_ambiguous(&self) -> bool {
        self.ambiguity.is_some()
    }

    /// Settles an ambiguous rejection by the server's reply to a second recipient. If that one is rejected alike, the
    /// shop is at fault. Acceptance proves less, because limits may exempt the server's own domains.
    pub fn compared_with(self, second: Result<(), Fault>) -> Fault {
        match second {
            Err(second) if second.ambiguity == self.ambiguity => {
                Fault { effect: Effect::Hold, rejects_shop: true, ..self }
            }
            Err(_) => self,
            Ok(()) => Fault { rejects_shop: matches!(self.ambiguity, Some((_, Cause::Policy))), ..self },
        }
    }
}

/// Reads the cause from a reply. The step is no proof, because many servers reject a sender only after `RCPT TO`.
fn cause(reply: &str) -> Cause {
    let reply = reply.to_lowercase();
    let mentions = |words: &[&str]| words.iter().any(|word| reply.contains(word));
    // The enhanced status code of RFC 3463, without its class.
    let status = reply.split([' ', '(', ')', '#', ':']).find_map(|word| {
        let (subject, detail) = word.strip_prefix("5.")?.split_once('.')?;
        Some((subject.parse::<u16>().ok()?, detail.parse::<u16>().ok()?))
    });
    let is_about_sending = mentions(&["send", "submission", "outgoing", "outbound"]);
    let is_about_rate = mentions(&["daily", "hour", "per day", "month"]);
    let is_limit = mentions(&["quota", "limit", "exceed", "too many"]) && !mentions(&["size"]);
    let is_missing = mentions(&["unknown", "no such", "not found", "not exist", "invalid", "unrouteable"]);
    match status {
        _ if is_limit && (is_about_sending || is_about_rate) => Cause::SendingLimit,
        _ if mentions(&["sender", "mail from", "from address"]) => Cause::Shop,
        Some((1, 1..=4 | 6 | 10)) => Cause::Address,
        Some((1, 7 | 8)) => Cause::Shop,
        _ if is_missing && mentions(&["recipient"]) && !matches!(status, Some((7, _))) => Cause::Address,
        _ if is_about_sending || mentions(&["relay", "auth", "login", "helo", "ehlo", "tls", "not verified"]) => {
            Cause::Shop
        }
        Some((2, 1 | 2)) => Cause::Mailbox,
        Some((7, _)) => Cause::Policy,
        _ if mentions(&["spf", "spam", "blocked", "denied", "policy"]) => Cause::Policy,
        _ if is_missing && mentions(&["user", "mailbox", "address"]) => Cause::Address,
        _ if mentions(&["mailbox"]) => Cause::Mailbox,
        _ => Cause::Unknown,
    }
}

/// Replaces `address` in any case.
fn redact(text: &str, address: &str) -> String {
    let mut redacted = text.to_owned();
    while let Some(start) = redacted.to_ascii_lowercase().find(&address.to_ascii_lowercase()) {
        redacted.replace_range(start..start + address.len(), "…");
    }
    redacted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fault(step: Step<'_>, reply: &str) -> Fault {
        Fault::of(step, reply[..3].parse().ok(), reply)
    }

    #[test]
    fn only_a_rejected_recipient_is_final() {
        use Effect::{Defer, Fail, Hold, Postpone};
        let to: Address = "Sender@relay.test".parse().unwrap();
        let (recipient, content) = (Step::Recipient(&to), Step::Content(&to));
        for (step, reply, effect) in [
            (Step::Login, "535 5.7.8 bad credentials", Postpone),
            (Step::Login, "421 too busy", Postpone),
            (Step::Sender, "550 5.1.1 no such user", Postpone),
            (recipient, "550 5.1.0 <tea@shop.test>: Sender address rejected: User unknown", Hold),
            (recipient, "553 5.1.8 domain not found", Hold),
            (recipient, "550 relay not permitted", Hold),
            (recipient, "550 Sending quota exceeded", Hold),
            (recipient, "550 mailbox unavailable Failure sending mail. Try again later", Hold),
            (recipient, "450 mailbox unavailable Mail send limit exceeded.", Hold),
            (content, "550 5.4.5 Daily user sending quota exceeded.", Hold),
            (content, "550 5.1.90 you've reached your daily limit for message recipients", Hold),
            (content, "554 5.2.2 mailbox full; STOREDRV.Submission", Hold),
            (content, "554 Message rejected: Email address is not verified", Hold),
            (recipient, "554 5.7.1 <sender@relay.test>: Access denied", Defer),
            (recipient, "550 no route to relay.test", Defer),
            (recipient, "451 4.7.1 sender greylisted", Defer),
            (recipient, "452 4.2.2 over quota", Defer),
            (content, "550 no", Defer),
            (content, "552 5.2.2 mailbox full", Defer),
            (content, "552 5.3.4 Message size exceeds fixed limit", Defer),
            (recipient, "550 5.1.1 <sender@relay.test>: User unknown in relay recipient table", Fail),
            (recipient, "553 5.1.3 bad address", Fail),
            (recipient, "550 No Such User Here", Fail),
            (recipient, "552 5.2.2 over quota", Fail),
            (content, "554 5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException", Fail),
        ] {
            let fault = fault(step, reply);
            let rejects_shop = reply.starts_with('5') && effect != Fail;
            assert_eq!((fault.effect, fault.rejects_shop), (effect, rejects_shop), "{reply}");
            assert!(!fault.reason.contains("@relay.test"), "{}", fault.reason);
        }
    }

    #[test]
    fn an_ambiguous_reply_is_the_shops_fault_if_a_second_recipient_gets_it_too() {
        let to: Address = "ada@reader.test".parse().unwrap();
        let fault = |reply| fault(Step::Recipient(&to), reply);
        for (reply, alone) in [
            ("550 mailbox unavailable", Effect::Fail),
            ("550 5.2.1 account disabled", Effect::Fail),
            ("550 Kontingent aufgebraucht", Effect::Defer),
            ("554 5.7.1 Recipient address rejected: You have exceeded your quota", Effect::Defer),
        ] {
            assert!(fault(reply).is_ambiguous(), "{reply}");
            let seconds = [Err(fault(reply)), Ok(()), Err(fault("550 5.1.1 no such user"))];
            let effects = seconds.map(|second| fault(reply).compared_with(second).effect);
            assert_eq!(effects, [Effect::Hold, alone, alone], "{reply}");
        }
    }
}
