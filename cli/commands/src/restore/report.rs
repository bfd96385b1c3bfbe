//! Report of what a restored shop lacks: payments, refunds and numbers from after the backup.

use std::collections::HashSet;

use chrono::{DateTime, TimeDelta, Utc};
use payments::{Movement, MovementKind};
use tokio_postgres::Client;

use crate::{
    error::{Error, Result},
    operator, terminal,
    wire::{self, Settings},
};

/// A payment may be created some time before it is paid.
const LOOK_BACK: TimeDelta = TimeDelta::days(1);

const KNOWN_REFERENCES: &str =
    "SELECT provider_ref FROM payments.payments WHERE provider_ref = ANY ($1) AND captured > 0
    UNION ALL SELECT provider_ref FROM payments.refunds WHERE provider_ref = ANY ($1)";
const LAST_NUMBERS: &str = "SELECT 'P-' || last_value FROM orders.order_numbers WHERE is_called
    UNION ALL (SELECT series || ': ' || last_sequence FROM orders.invoice_series ORDER BY series)";

async fn connect(settings: &Settings, service: &str) -> Result<Client> {
    let databases = wire::databases(settings).await?;
    let database = databases.iter().find(|database| database.schemas.iter().any(|schema| schema.service() == service));
    let database =
        database.ok_or_else(|| Error::failed(format!("{service} has no database"), "Please report this bug"))?;
    Ok(wire::connect(&database.url).await?)
}

/// Warns that the shop will issue numbers again.
pub async fn numbers(settings: &Settings) -> Result<String> {
    let rows = connect(settings, orders::SERVICE).await?.query(LAST_NUMBERS, &[]).await?;
    let last: Vec<String> = rows.iter().map(|row| row.get(0)).collect();
    let last = if last.is_empty() { "none".to_owned() } else { last.join(", ") };
    Ok(format!(
        "Order and invoice numbers that were issued after the backup will be used again. The last ones in it: {last}.\n\
         To continue after them, see \"After a restore\" in docs/backup.md before you start the shop.\n"
    ))
}

/// Lists the payments and refunds that Stripe has and the shop does not.
pub async fn payments(settings: &Settings, taken_at: DateTime<Utc>) -> Result<String> {
    let Some(stripe) = settings.stripe()? else {
        return Ok("Payments were not compared with Stripe, because STRIPE_SECRET_KEY is not set.\n".to_owned());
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
    let row = |movement: &Movement| {
        [
            operator::time(movement.created_at),
            match movement.kind {
                MovementKind::Payment => "payment".to_owned(),
                MovementKind::Refund => "refund".to_owned(),
            },
            movement.amount.clone(),
            movement.reference.clone(),
            movement.intent.clone(),
            movement.order_id.map(|order| order.to_string()).unwrap_or_default(),
        ]
    };
    let head = ["CREATED (UTC)", "KIND", "AMOUNT", "STRIPE ID", "PAYMENT", "ORDER"];
    let table = terminal::headed(head, missing.into_iter().map(row));
    Ok(format!("Stripe has payments or refunds that the shop lacks. Settle each as docs/backup.md describes:\n{table}"))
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
