//! The implementation of [`PaymentErasureApi`].

use database::Command;
use payments_client::erasure::{ErasePaymentTexts, MAX_ERASED_ORDERS, PaymentErasureApi};
use service::{Caller, Error, async_methods};

use crate::Payments;

database::statements! {
    /// A refund that nobody asked for has a fixed reason. A card's debit has the id of its payment.
    ERASE_TEXTS = "WITH requested AS (SELECT id FROM unnest($1::uuid[], $2::boolean[]) AS erased (id, on_request) WHERE on_request),
        paid AS MATERIALIZED (
            SELECT id, correlation_id, coalesce(added_to, order_id) AS order_id FROM payments WHERE order_id = ANY ($1) OR added_to = ANY ($1)),
        reasons AS (
            UPDATE refunds SET reason = '' WHERE payment_id = ANY (ARRAY(SELECT id FROM paid)) AND asked_by IS NOT NULL AND reason <> ''),
        addresses AS (UPDATE payments SET ship_to = NULL WHERE id = ANY (ARRAY(SELECT id FROM paid)) AND ship_to IS NOT NULL),
        hashes AS (UPDATE paypal_orders SET address_stamp = NULL, trackers = '{}' WHERE payment_id = ANY (ARRAY(SELECT id FROM paid))),
        logged AS (
            UPDATE operator_acts SET reason = NULL WHERE correlation_id = ANY (ARRAY(SELECT correlation_id FROM paid)) AND reason IS NOT NULL)
        UPDATE gift_cards SET note = NULL WHERE note IS NOT NULL AND id = ANY (ARRAY(
            SELECT id FROM gift_cards WHERE order_id = ANY (ARRAY(TABLE requested))
            UNION SELECT gift_card_id FROM gift_card_entries WHERE id = ANY (ARRAY(SELECT id FROM paid WHERE order_id IN (TABLE requested)))))";
}

#[async_methods]
impl PaymentErasureApi for Payments {
    async fn erase_payment_texts(&self, _: &Caller, input: ErasePaymentTexts) -> Result<(), Error> {
        if input.orders.len() > usize::from(MAX_ERASED_ORDERS) {
            return Err(Error::invalid("orders", "too_long", "orders must have at most 1,000 entries"));
        }
        self.database
            .write_statement(move |tx| {
                Box::pin(async move {
                    let erase = Command::new(ERASE_TEXTS)
                        .column(&input.orders, |order| order.id)
                        .column(&input.orders, |order| order.on_request);
                    tx.run(&erase).await?;
                    Ok(())
                })
            })
            .await
    }
}
