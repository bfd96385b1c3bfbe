//! Classification of SMTP failures. Only a rejection of the recipient is final: the operator can fix all others.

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
    /// All due emails wait for the server.
    Postpone,
}

/// Reason why an email was not sent.
#[derive(Debug)]
pub(crate) struct Fault {
    pub effect: Effect,
    /// Whether the server rejects the shop's sender, login or right to relay, so that the operator must act.
    pub rejects_shop: bool,
    pub reason: String,
}

impl Fault {
    /// Creates a failure that the mail server has no part in.
    pub fn local(effect: Effect, reason: impl ToString) -> Fault {
        Fault { effect, rejects_shop: false, reason: reason.to_string() }
    }

    /// Classifies a failure by the server's reply `code`, if there was one. Redacts the recipient's address, which
    /// servers echo and we must not log or store.
    pub fn of(step: Step<'_>, code: Option<u16>, text: &str) -> Fault {
        let is_permanent = code.is_some_and(|code| code >= 500);
        let (to, recipient_codes): (_, &[u16]) = match step {
            Step::Login | Step::Sender => {
                return Fault { effect: Effect::Postpone, rejects_shop: is_permanent, reason: text.to_owned() };
            }
            Step::Recipient(to) => (to, &[501, 550, 551, 552, 556]),
            Step::Content(to) => (to, &[]),
        };
        let reason = redact(text, to.as_ref());
        let is_usual_code = code.is_some_and(|code| recipient_codes.contains(&code));
        if is_permanent && blames_recipient(&reason).unwrap_or(is_usual_code) {
            Fault { effect: Effect::Fail, rejects_shop: false, reason }
        } else {
            // Not postponed: the rejection may concern only this domain or content, and must not block other emails.
            Fault { effect: Effect::Defer, rejects_shop: is_permanent, reason }
        }
    }
}

/// Reads from a reply whether the recipient is at fault; `None` if it does not say. The step is no proof, because many
/// servers report a rejected sender only after `RCPT TO`.
fn blames_recipient(reply: &str) -> Option<bool> {
    let reply = reply.to_lowercase();
    let mentions = |words: &[&str]| words.iter().any(|word| reply.contains(word));
    // The enhanced status code of RFC 3463, without its class.
    let status = reply.split([' ', '(', ')', '#', ':']).find_map(|word| {
        let (subject, detail) = word.strip_prefix("5.")?.split_once('.')?;
        Some((subject.parse::<u16>().ok()?, detail.parse::<u16>().ok()?))
    });
    match status {
        _ if mentions(&["sender", "mail from", "from address"]) => Some(false),
        Some((1, 1..=4 | 6 | 10) | (2, 1 | 2)) => Some(true),
        Some((1, 7 | 8) | (3.., _)) => Some(false),
        _ if mentions(&[
            "relay", "auth", "login", "helo", "ehlo", "tls", "spf", "spam", "blocked", "limit", "denied",
        ]) =>
        {
            Some(false)
        }
        _ if mentions(&["user unknown", "unknown user", "no such user", "no such mailbox"]) => Some(true),
        _ => None,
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

    #[test]
    fn only_a_rejected_recipient_is_final() {
        let to: Address = "Sender@reader.test".parse().unwrap();
        let (recipient, content) = (Step::Recipient(&to), Step::Content(&to));
        for (step, code, text, effect, rejects_shop) in [
            (Step::Login, 535, "5.7.8 bad credentials", Effect::Postpone, true),
            (Step::Login, 421, "too busy", Effect::Postpone, false),
            (Step::Sender, 550, "5.1.1 no such user", Effect::Postpone, true),
            (recipient, 550, "5.1.0 <tea@shop.test>: Sender address rejected: User unknown", Effect::Defer, true),
            (recipient, 553, "5.1.8 domain not found", Effect::Defer, true),
            (recipient, 554, "5.7.1 <sender@reader.test>: Access denied", Effect::Defer, true),
            (recipient, 550, "relay not permitted", Effect::Defer, true),
            (recipient, 530, "log in first", Effect::Defer, true),
            (recipient, 553, "no", Effect::Defer, true),
            (recipient, 451, "4.1.1 try again", Effect::Defer, false),
            (content, 554, "Message rejected: Email address is not verified", Effect::Defer, true),
            (content, 550, "no", Effect::Defer, true),
            (recipient, 550, "5.1.1 <sender@reader.test>: User unknown in relay recipient table", Effect::Fail, false),
            (recipient, 553, "5.1.3 bad address", Effect::Fail, false),
            (recipient, 550, "mailbox unavailable", Effect::Fail, false),
            (content, 552, "5.2.2 mailbox full", Effect::Fail, false),
        ] {
            let fault = Fault::of(step, Some(code), text);
            assert_eq!((fault.effect, fault.rejects_shop), (effect, rejects_shop), "{code} {text}");
            assert!(!fault.reason.contains("reader.test"), "{}", fault.reason);
        }
    }
}
