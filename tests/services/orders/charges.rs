//! Shipping costs and taxes: orders store the amounts that the cart calculated.

use domain::{Charges, OrderStatus, ProductPrice, TaxRate};
use events::CartCheckoutInitiated;
use orders_client::{CorrectAddress, Order, OrdersApi};

use crate::orders::support::{Checkout, Shop, eur, refusal};

/// Lines for 24.48, 4.90 for shipping, and the given tax.
fn charged(shop: &Shop, total: &str, tax_total: &str, included_tax: &str) -> Checkout {
    let charges = Charges { shipping_total: eur("4.90"), tax_total: eur(tax_total), included_tax: eur(included_tax) };
    let free = Checkout::new().0;
    shop.cart_of(Checkout(CartCheckoutInitiated { total: eur(total), charges: Some(charges), ..free }))
}

fn amounts(order: &Order) -> [String; 5] {
    let included_tax = order.included_tax.expect("published");
    [order.subtotal, order.shipping_total, order.tax_total, included_tax, order.total].map(|amount| amount.amount())
}

#[tokio::test]
async fn an_order_costs_the_same_whether_the_response_or_the_event_stores_it() {
    let shop = Shop::open().await;
    for (total, tax_total, included_tax) in [("31.99", "2.61", "0.00"), ("29.38", "0.00", "4.69")] {
        let expected = ["24.48", "4.90", tax_total, included_tax, total].map(str::to_owned);
        let (by_request, by_event) =
            (charged(&shop, total, tax_total, included_tax), charged(&shop, total, tax_total, included_tax));
        assert_eq!(amounts(&shop.place(&by_request).await), expected, "in the response");
        assert_eq!(amounts(&shop.order(&by_request).await), expected, "as stored from the response");
        shop.deliver_events(vec![by_event.initiated()]).await;
        assert_eq!(amounts(&shop.order(&by_event).await), expected, "as stored from the event");

        shop.deliver_events(vec![by_event.reserved()]).await;
        let (event, envelope) = shop.events_of(&by_event).await.pop().expect("published");
        let paid = (event.as_str(), &envelope["payload"]["amount"]["amount"]);
        assert_eq!(paid, ("PaymentRequested", &total.into()), "the payment request covers the total");
    }
}

#[tokio::test]
async fn an_address_correction_cannot_change_the_country_that_was_charged_for() {
    let shop = Shop::open().await;
    let (it, free) = (charged(&shop, "29.38", "0.00", "4.69"), shop.cart());
    for (checkout, country, refused) in [(&it, "DE", true), (&it, "GB", false), (&free, "DE", false)] {
        shop.place(checkout).await;
        let mut shipping_address = checkout.0.shipping_address.clone();
        shipping_address.line1 = "Ockham Park 1".to_owned();
        if country == "DE" {
            "10115".clone_into(&mut shipping_address.postal_code);
        }
        country.clone_into(&mut shipping_address.country_code);
        let owner = shop.user(checkout.0.user_id);
        let corrected = shop
            .orders
            .correct_address(&owner, checkout.id(), CorrectAddress { shipping_address, billing_address: None })
            .await;
        if refused {
            assert_eq!(refusal(corrected), "order_country_fixed");
        } else {
            assert_eq!(corrected.expect("corrected").status, OrderStatus::Pending);
        }
    }
}

#[tokio::test]
async fn lower_prices_are_stored_charged_and_confirmed_once() {
    let shop = Shop::open().await;
    let charges = Charges { shipping_total: eur("4.90"), tax_total: eur("2.61"), included_tax: eur("0") };
    let tax_rate = Some(TaxRate { thousandths: 8_875, included: false });
    let agreed = CartCheckoutInitiated { total: eur("31.99"), charges: Some(charges), tax_rate, ..Checkout::new().0 };
    let it = shop.cart_of(Checkout(agreed));
    let coffee_at = |price| {
        vec![ProductPrice { product_id: it.0.lines[0].product_id, unit_price: eur(price), surcharges: Vec::new() }]
    };
    shop.deliver_events(vec![it.initiated()]).await;
    shop.deliver_events(vec![it.reserved_at(coffee_at("5.00"))]).await;
    let (event, envelope) = shop.events_of(&it).await.pop().expect("an event");
    assert_eq!((event.as_str(), &envelope["payload"]["amount"]["amount"]), ("PaymentRequested", &"21.12".into()));

    // The payment has been requested, so a second reply must not change the amounts.
    shop.deliver_events(vec![it.reserved_at(coffee_at("1.00"))]).await;
    shop.deliver_events(vec![it.processed()]).await;
    let order = shop.order(&it).await;
    assert_eq!(amounts(&order), ["14.50", "4.90", "1.72", "0.00", "21.12"]);
    assert_eq!(Vec::from_iter(order.items.iter().map(|item| item.unit_price)), [eur("5.00"), eur("4.50")]);
    let (event, envelope) = shop.events_of(&it).await.pop().expect("an event");
    assert_eq!((event.as_str(), &envelope["payload"]["total"]["amount"]), ("OrderConfirmed", &"21.12".into()));
    assert_eq!(envelope["payload"]["lines"][0]["unit_price"]["amount"], "5.00");
}
