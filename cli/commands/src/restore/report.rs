//! Report of a restore: what it kept and undid, and the payments and refunds that the restored shop lacks.

use std::collections::{HashMap, HashSet};

use chrono::{DateTime, TimeDelta, Utc};
use orders::lifecycle::restore::NUMBERS_OF_ORDERS;
use payments::lifecycle::KNOWN_REFERENCES;
use payments::{Movement, MovementKind};
use uuid::Uuid;

use super::keep::Kept;
use crate::{
    backup::connect,
    error::{Error, Result},
    numbers, operator, terminal,
    wire::{self, Settings},
};

/// A payment may be created some time before it is paid.
const LOOK_BACK: TimeDelta = TimeDelta::days(1);

const UNDONE: &str = "\
The restore could not read all of this shop's later state, so changes since the backup may be undone. Repeat them: revoked API keys and
invitations, removed staff and permissions, passwords, two-factor authentication, closed accounts, erased addresses, apps, webhooks and their
secrets, disabled discounts, bank details, going live, erased customers, withdrawn newsletter consent and removals from customer groups.
Gift cards and store credit may have the backup's balances, so value that was spent since can be spent again, and later cards do not work.
Find those in the shop's emails, disable the spent gift cards, and issue new ones for the rest. Later uses of discount codes do not count.
Order, invoice and credit note numbers that were issued after the last ones below will be used again. To prevent that, run the command
again with --continue-after NUMBER before you start the shop.
";

/// Describes what was kept of the replaced shop, and lists who has access now and the last numbers.
pub async fn review(settings: &Settings, kept: &Kept) -> Result<String> {
    let mut access = Vec::new();
    for (service, query) in [
        (users::SERVICE, users::lifecycle::REVIEW),
        (analytics::SERVICE, webhooks::lifecycle::REVIEW),
        (payments::SERVICE, apps::lifecycle::REVIEW),
        (cart::SERVICE, content::lifecycle::REVIEW),
    ] {
        let rows = connect(settings, service).await?.query(query, &[]).await?;
        access.extend(rows.iter().map(|row| row.get::<_, String>(0)));
    }
    Ok(review_text(kept, &access, &numbers::last(&connect(settings, orders::SERVICE).await?).await?))
}

fn review_text(kept: &Kept, access: &[String], last_numbers: &str) -> String {
    let list = |lines: &[String]| lines.iter().map(|line| format!("  {line}\n")).collect::<Vec<_>>().concat();
    let mut text = "Access tokens from before the restore are refused.\n".to_owned();
    if !kept.lines.is_empty() {
        text.push_str(&format!("Changes since the backup:\n{}", list(&kept.lines)));
    }
    for (subject, reason) in &kept.failures {
        text.push_str(&format!("Could not keep the later changes to {subject}: {reason}.\n"));
    }
    if !kept.is_same_shop || !kept.failures.is_empty() {
        text.push_str(UNDONE);
    }
    format!("{text}\nReview the restored shop:\n{}  Last numbers: {last_numbers}\n\n", list(access))
}

/// Compares the shop's payments with those of its providers, as far as they can be listed.
pub async fn payments(settings: &Settings, taken_at: DateTime<Utc>) -> Result<String> {
    let mut text = at_stripe(settings, taken_at).await?;
    for app in connect(settings, payments::SERVICE).await?.query(apps::lifecycle::LIVE_PAYMENT_APPS, &[]).await? {
        let (name, since) = (app.get::<_, &str>(0), operator::time(taken_at));
        text.push_str(&format!("Compare the payments and refunds of the app {name} since {since} (UTC) by hand.\n"));
    }
    // A saved key that is unreadable still means that the shop used PayPal.
    if !matches!(wire::connections::paypal(settings).await, Ok(None)) {
        let since = operator::time(taken_at);
        text.push_str(&format!(
            "Compare PayPal's activity since {since} (UTC) by hand, as docs/merchants/paypal.md describes.\n"
        ));
    }
    Ok(text)
}

/// Lists the payments and refunds that Stripe has and the shop does not.
async fn at_stripe(settings: &Settings, taken_at: DateTime<Utc>) -> Result<String> {
    let skipped = |reason: &str| Ok(format!("Payments were not compared with Stripe: {reason}.\n"));
    let stripe = match wire::connections::stripe(settings).await {
        Ok(Some(stripe)) => stripe,
        Ok(None) => return skipped("it is not connected, and STRIPE_SECRET_KEY is not set"),
        Err(wire::Error::Service(_)) => {
            return skipped("its saved key cannot be read. Set STRIPE_SECRET_KEY, and use --list-payments");
        }
        Err(error) => return Err(error.into()),
    };
    let movements = stripe.movements_since(taken_at - LOOK_BACK).await.map_err(|error| {
        let fix = "Run the command again with --list-payments, which changes nothing";
        Error::failed(format!("cannot list the payments at Stripe: {error}"), fix)
    })?;
    let references: Vec<&str> =
        movements.iter().flat_map(|movement| [movement.reference.as_str(), movement.intent.as_str()]).collect();
    let rows = connect(settings, payments::SERVICE).await?.query(KNOWN_REFERENCES, &[&references]).await?;
    let missing = missing(&movements, &rows.iter().map(|row| row.get::<_, &str>(0)).collect());
    if missing.is_empty() {
        return Ok("Stripe has no payment or refund that the shop lacks.\n".to_owned());
    }
    // Stripe knows the order id of every payment, also if the restore lost that order.
    let ids: Vec<Uuid> = missing.iter().filter_map(|movement| movement.order_id).collect();
    let rows = connect(settings, orders::SERVICE).await?.query(NUMBERS_OF_ORDERS, &[&ids]).await?;
    let numbers: HashMap<Uuid, &str> = rows.iter().map(|row| (row.get(0), row.get(1))).collect();
    let row = |movement: &Movement| {
        [
            operator::time(movement.created_at),
            match movement.kind {
                MovementKind::Payment => "payment".to_owned(),
                MovementKind::Hold => "card hold".to_owned(),
                MovementKind::Refund => "refund".to_owned(),
            },
            movement.amount.clone(),
            movement.reference.clone(),
            movement.intent.clone(),
            movement.order_id.map(|order| order.to_string()).unwrap_or_default(),
            movement.order_id.map_or("", |order| numbers.get(&order).copied().unwrap_or("lost")).to_owned(),
        ]
    };
    let head = ["CREATED (UTC)", "KIND", "AMOUNT", "STRIPE ID", "PAYMENT", "ORDER", "NUMBER"];
    let table = terminal::headed(head, missing.into_iter().map(row));
    Ok(format!(
        "Stripe has payments or refunds that the shop lacks. Settle each as docs/operators/backup.md describes:\n{table}"
    ))
}

/// Selects the movements that are not `known`, leaving out those of other software that uses the Stripe account.
fn missing<'a>(movements: &'a [Movement], known: &HashSet<&str>) -> Vec<&'a Movement> {
    let with_order = movements.iter().filter(|movement| movement.order_id.is_some());
    let intents: HashSet<&str> = with_order.map(|movement| movement.intent.as_str()).collect();
    let is_ours = |intent: &str| intents.contains(intent) || known.contains(intent);
    movements
        .iter()
        .filter(|movement| is_ours(&movement.intent) && !known.contains(movement.reference.as_str()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_review_warns_unless_every_later_change_was_kept() {
        let text = |is_same_shop, failures| {
            review_text(&Kept { is_same_shop, failures, ..Kept::default() }, &["Mode: live".to_owned()], "none")
        };
        assert!(!text(true, Vec::new()).contains(UNDONE));
        assert!(text(false, Vec::new()).contains(UNDONE));
        let damaged = text(true, vec![("webhooks", "no such table".to_owned())]);
        assert!(damaged.contains(UNDONE) && damaged.contains("changes to webhooks: no such table"), "{damaged}");
    }

    #[test]
    fn only_the_shops_unknown_payments_and_refunds_are_listed() {
        let movement = |reference: &str, intent: &str, has_order: bool| Movement {
            kind: if reference == intent { MovementKind::Payment } else { MovementKind::Refund },
            reference: reference.to_owned(),
            intent: intent.to_owned(),
            order_id: has_order.then(uuid::Uuid::new_v4),
            amount: "1.00 EUR".to_owned(),
            created_at: Utc::now(),
        };
        let movements = [
            movement("pi_known", "pi_known", true),
            movement("re_known", "pi_known", false),
            movement("pi_lost", "pi_lost", true),
            movement("re_of_lost", "pi_lost", false),
            movement("re_of_old", "pi_old", false),
            movement("pi_foreign", "pi_foreign", false),
            movement("re_foreign", "pi_foreign", false),
        ];
        let missing = missing(&movements, &HashSet::from(["pi_known", "re_known", "pi_old"]));
        let references: Vec<&str> = missing.iter().map(|movement| movement.reference.as_str()).collect();
        assert_eq!(references, ["pi_lost", "re_of_lost", "re_of_old"]);
    }
}
