//! The text that an order's shopper typed, as emails and invoices show it. No I/O.
//!
//! A guest can have these sent to any address. So they repeat no free text until the order has cost its shopper money,
//! and no link after that.

use cart_client::plain_metadata;
use domain::{Address, FieldType, Language, LineDetail, LineInput, Metadata, Money, payment_method};
use orders_client::Order;
use shop_settings::Shop;

/// Stands for the text of an input that is left out.
const WITHHELD: &str = "…";

/// Returns whether the shop has received or holds money for an order. Gift cards count only if they pay for all of it.
pub fn is_paid(order: &Order) -> bool {
    let (paid, gift_cards) = (order.current().paid.minor(), order.gift_card_total.map_or(0, Money::minor));
    order.amount_held.is_some()
        || paid > gift_cards
        || paid > 0 && order.payment_method_name() == payment_method::GIFT_CARD
}

/// Removes an order's free text. Choices, numbers, dates, ticked boxes and ordinary addresses stay. Returns whether the
/// addresses were reduced to a name and a country.
pub fn withhold(order: &mut Order, shop: &Shop) -> bool {
    let fields = shop.order_fields(None, &order.metadata).into_iter().filter(|field| field.kind != FieldType::Text);
    order.metadata = fields.map(|field| (field.key, field.value)).collect();
    order.customer_note = None;
    for item in &mut order.items {
        item.metadata = without_free_text(&item.inputs, &item.metadata);
    }
    if order.shipping_address.iter().chain(&order.billing_address).all(is_ordinary) {
        return false;
    }
    for address in order.shipping_address.iter_mut().chain(&mut order.billing_address) {
        let Address { full_name, company, line1, line2, city, region_code, postal_code, phone, country_code: _ } =
            address;
        if !mail::is_name(full_name) {
            full_name.clear();
        }
        [line1, city, postal_code].into_iter().for_each(String::clear);
        (*company, *line2, *region_code, *phone) = (None, None, None, None);
    }
    true
}

/// Returns whether an address holds no message, link or account number, not even across its lines.
fn is_ordinary(address: &Address) -> bool {
    let lines = address.lines();
    let digits = |text: &str| text.chars().filter(|c| c.is_numeric()).count();
    lines.iter().all(|line| mail::is_address_line(line)) && digits(&lines.concat()) <= digits(&address.postal_code) + 9
}

/// Returns only the inputs of a line's metadata, with a placeholder for each text.
pub fn without_free_text(inputs: &[LineInput], metadata: &Metadata) -> Metadata {
    let mut kept = Vec::new();
    for input in inputs {
        if let Some(value) = metadata.get(&input.key) {
            kept.push((&input.key, if input.kind == FieldType::Text { WITHHELD } else { value }));
        }
    }
    kept.into_iter().collect()
}

/// Returns the label and the text of an entry of a line's metadata.
pub fn shown(detail: &LineDetail<'_>, language: Language) -> (String, String) {
    let label = plain_metadata::label(detail, language);
    match detail.input.map(|input| input.kind) {
        None => (mail::defang(&label), mail::quoted(&detail.text)),
        Some(FieldType::Text) => (label, mail::quoted(&detail.text)),
        Some(_) => (label, detail.text.clone()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_number_across_lines_is_no_address() {
        let address = |line1: &str, line2: &str| {
            let address = serde_json::json!({"full_name": "Ada Lovelace", "line1": line1, "line2": line2,
                "city": "Milano", "postal_code": "20125", "country_code": "IT"});
            is_ordinary(&serde_json::from_value(address).unwrap())
        };
        assert!(address("v.le Monza 125", "Scala B, int. 14"));
        assert!(!address("Pay To IBAN DE02 1203 000", "0 0000 2020 51"));
    }

    #[test]
    fn only_inputs_have_the_shops_labels_and_free_text_waits_for_the_payment() {
        let input = |key: &str, label: &str, kind| LineInput {
            key: key.to_owned(),
            label: label.to_owned(),
            kind,
            surcharge: None,
            choice_labels: Vec::new(),
        };
        let inputs = [input("name", "Engraving", FieldType::Text), input("wood", "Wood", FieldType::Choice)];
        let lines = |metadata: &Metadata| {
            let details = LineInput::details(&inputs, metadata, Language::English);
            let shown = details.iter().map(|detail| shown(detail, Language::English));
            Vec::from_iter(shown.map(|(label, text)| format!("{label}: {text}")))
        };
        let typed = Metadata::from_iter([
            ("name", "Anna; Gift wrap: Yes"),
            ("wood", "Oak, 2.5 cm"),
            ("Gravur", "Ben"),
            ("pay.example”", "Pay at www.pay.example"),
        ]);
        let paid = [
            "Engraving: “Anna; Gift wrap: Yes”",
            "Wood: Oak, 2.5 cm",
            "Customer note “Gravur”: Ben",
            "Customer note “pay[.]example'”: “Pay at www[.]pay[.]example”",
        ];
        assert_eq!(lines(&typed), paid);
        assert_eq!(lines(&without_free_text(&inputs, &typed)), ["Engraving: …", "Wood: Oak, 2.5 cm"]);
    }
}
