//! The ways to price and place one case's order.

use serde_json::{Value, json};

use super::cases::{Book, Case, Currency, Discount, Fixed, Payment, Placed, Price, Print, Rules, Shipping, Shirt, Tax};
use super::order::Order;
use super::store::{Shelf, Store};
use super::{SOON, amounts, get, held, list, minor, tax, text, until, with};
use crate::paying::paypal::control;
use crate::support::Client;
use crate::support::drafts::eur;
use crate::support::hosted::Pages;

/// The amounts that a cart, a draft and an order have in common.
pub const TOTALS: &str = "itemsTotal subtotal shippingTotal taxTotal includedTax total";

pub struct Purchase<'a> {
    store: &'a Store,
    case: Case,
    email: String,
    shopper: Client,
}

/// Returns one shirt with two different prints, and a book. Only the first print can be an input.
fn lines(case: Case, shelf: &Shelf) -> Vec<Value> {
    let shirt = |quantity: u32, print: Print, name: &str| {
        let metadata = json!([{"key": print.key(), "value": name}]);
        json!({"productId": shelf.medium, "quantity": quantity, "metadata": metadata})
    };
    vec![
        shirt(2, case.print, "Anna"),
        json!({"productId": shelf.edition(case.book), "quantity": 1}),
        shirt(1, Print::Metadata, "Ben"),
    ]
}

impl<'a> Purchase<'a> {
    /// Creates the customer. An account's address stays unverified.
    pub async fn begin(store: &'a Store, case: Case) -> Purchase<'a> {
        let (admin, email) = (&store.admin, format!("case{}@reader.test", case.number));
        let shopper = if case.placed == Placed::ByAccount || case.price == Price::Group {
            let input = json!({"email": email, "username": format!("case{}", case.number), "password": "a long trade password"});
            let account = store.shop.client().mutate("RegisterUser", "token user { id }", input).await;
            admin
                .mutate("SetCustomerGroup", "", json!({"accountId": account["user"]["id"], "groupId": store.group}))
                .await;
            admin.with_token(text(&account["token"]))
        } else {
            store.shop.client().as_guest(&email).await
        };
        // VAT ID checks are limited per network.
        let shopper = shopper.with_header("x-forwarded-for", &format!("2001:db8:{}::1", case.number));
        Purchase { store, case, email, shopper }
    }

    /// Prices the order in each way, and places it in the case's.
    pub async fn complete(self) -> Order<'a> {
        let (store, case) = (self.store, self.case);
        let shelves = &store.shelves[&(case.price, case.discount)];
        let (shelf, twin) = (&store.of_case[&case.number], &shelves[shelves.len() - 1]);

        let currency = if case.currency == Currency::AtRateOne { Currency::Own } else { case.currency };
        let (cart, reversed) = self.cart(currency, lines(case, twin).into_iter().rev().collect(), &twin.codes).await;
        self.shopper.mutate("ClearCart", "", json!({"cartId": cart})).await;
        for code in &twin.codes {
            self.shopper.mutate("RemoveDiscountCode", "", json!({"cartId": cart, "code": code})).await;
        }
        let (cart, price) = self.cart(case.currency, lines(case, shelf), &shelf.codes).await;
        assert_eq!(price, reversed, "the order of lines and discounts, or a currency at rate 1, changed the price");
        let draft = self.draft(shelf).await;
        assert_eq!(draft["prices"], price, "the draft does not cost what the cart costs");

        let (id, gift_card) = self.place(&cart, &draft["id"]).await;
        let placed = get(&store.admin, &format!("order(id: {id}) {{ {} }}", amounts(TOTALS))).await;
        assert_eq!(placed, price, "the order does not cost what was quoted");
        self.assert_features_apply(&id, &price).await;
        if case.tax == Tax::ReverseCharge {
            self.assert_a_staff_price_gets_no_automatic_discount().await;
        }
        Order { store, case, shelf, id, email: self.email, gift_card }
    }

    fn vat_id(&self) -> Option<&'static str> {
        (self.case.tax == Tax::ReverseCharge).then_some("FR40303265045")
    }

    /// Returns the value whose address is the billing address.
    fn billed_to(&self) -> Tax {
        if self.case.book == Book::DownloadBilledToFrance { Tax::ReverseCharge } else { self.case.tax }
    }

    fn delivery(&self) -> Value {
        let method = self.store.methods.get(&(self.case.tax, self.case.shipping));
        let billing = (self.billed_to() != self.case.tax).then(|| self.billed_to().address());
        json!({"shippingAddress": self.case.tax.address(), "billingAddress": billing, "shippingMethodId": method})
    }

    /// Fills the shopper's cart, and returns its id and price.
    async fn cart(&self, currency: Currency, lines: Vec<Value>, codes: &[Value]) -> (Value, Value) {
        let (shopper, address) = (&self.shopper, self.case.tax.address());
        let id = shopper.mutate("CreateCart", "cart { id }", json!({})).await["cart"]["id"].take();
        let market = json!({"cartId": id, "countryCode": address["countryCode"], "currencyCode": currency.code()});
        shopper.mutate("SetCartMarket", "", market).await;
        for line in lines {
            shopper.mutate("AddToCart", "", with(line, json!({"cartId": id}))).await;
        }
        for code in codes {
            shopper.mutate("ApplyDiscountCode", "", json!({"cartId": id, "code": code})).await;
        }
        if let Some(vat_id) = self.vat_id() {
            shopper.mutate("SetCartVatId", "", json!({"cartId": id, "vatId": vat_id})).await;
        }
        let place = |it: Value| format!("countryCode: {}, postalCode: {}", it["countryCode"], it["postalCode"]);
        let place = format!("{}, billingAddress: {{{}}}", place(address), place(self.billed_to().address()));
        let charges = format!("charges({place}, shippingMethodId: {})", self.delivery()["shippingMethodId"]);
        let price =
            get(shopper, &format!("cart(id: {id}) {{ {charges} {{ {} }} }}", amounts(TOTALS))).await["charges"].take();
        (id, price)
    }

    async fn draft(&self, shelf: &Shelf) -> Value {
        let input = json!({"email": self.email, "items": lines(self.case, shelf), "discountCodes": shelf.codes,
            "vatId": self.vat_id(), "currencyCode": self.case.currency.code()});
        let fields = format!("draftOrder {{ id prices {{ {} }} }}", amounts(TOTALS));
        self.store.admin.mutate("CreateDraftOrder", &fields, with(input, self.delivery())).await["draftOrder"].take()
    }

    /// The staff price is the catalogue's, so only its origin tells the two lines apart.
    async fn assert_a_staff_price_gets_no_automatic_discount(&self) {
        let shirt = &self.store.shelves[&(Price::Regular, Discount::ByCategoryRule)][0].medium;
        let listed = json!({"productId": shirt, "quantity": 1});
        let saving = async |items: Value| {
            let input = json!({"email": self.email, "items": items, "vatId": self.vat_id(), "currencyCode": "EUR"});
            let fields = format!("draftOrder {{ prices {{ {} }} }}", amounts(TOTALS));
            let draft = self.store.admin.mutate("CreateDraftOrder", &fields, with(input, self.delivery())).await;
            let prices = &draft["draftOrder"]["prices"];
            minor(&prices["itemsTotal"]) - minor(&prices["subtotal"])
        };
        let by_staff = with(listed.clone(), json!({"unitPrice": eur("19.99")}));
        assert_eq!(saving(json!([listed, by_staff])).await, saving(json!([listed])).await, "a staff price");
    }

    /// Returns the id of the confirmed order, and that of its gift card.
    async fn place(&self, cart: &Value, draft: &Value) -> (Value, Option<Value>) {
        let (admin, case) = (&self.store.admin, self.case);
        let method = match case.payment {
            Payment::AtOnce | Payment::PartlyGiftCard if case.placed == Placed::AsDraft => "paid",
            Payment::AtOnce | Payment::PartlyGiftCard => "pm_card_visa",
            Payment::ByApp => text(&self.store.app_method),
            Payment::Held => "hosted",
            Payment::Transfer => "bank_transfer",
            Payment::Later if case.shipping == Shipping::Pickup => "pay_at_pickup",
            Payment::Later => "cash_on_delivery",
        };
        let (mut payment, mut gift_card) = (json!({"paymentMethod": method}), None);
        if case.has_gift_card() {
            let card = admin.mutate("CreateGiftCard", "code giftCard { id }", json!({"amount": eur("10.01")})).await;
            (payment["giftCardCodes"], gift_card) = (json!([card["code"]]), Some(card["giftCard"]["id"].clone()));
        }
        let (client, mutation, input) = match case.placed {
            Placed::AsDraft => (admin, "CompleteDraftOrder", json!({"id": draft})),
            Placed::ByGuest | Placed::ByAccount => {
                (&self.shopper, "Checkout", with(self.delivery(), json!({"cartId": cart})))
            }
        };
        let id = client.mutate(mutation, "order { id }", with(input, payment)).await["order"]["id"].take();
        if case.payment == Payment::Transfer {
            until(|| admin.try_mutate("MarkOrderPaid", "", json!({"orderId": id}))).await;
        }
        if case.payment == Payment::Held {
            Pages::of(&self.store.shop).open(client, text(&id)).await.expect("a page").pay().await;
        }
        if case.payment == Payment::ByApp {
            let field = format!("order(id: {id}) {{ paymentUrl }}");
            let page = until(|| async {
                get(client, &field).await["paymentUrl"].as_str().map(str::to_owned).ok_or("no page".to_owned())
            })
            .await;
            let (app, key) = page.split_once("/pay/").expect("the app's page");
            control(app, "approve", &[("id", key), ("outcome", "pay")]).await;
            client.mutate("CheckPayment", "", json!({"orderId": id})).await;
        }
        let order = admin.order_in(text(&id), &["CONFIRMED", "COMPENSATED"], SOON).await;
        assert_eq!(order["failureCode"], Value::Null);
        (id, gift_card)
    }

    /// Without this, the relations would also hold if every way ignored a feature.
    async fn assert_features_apply(&self, id: &Value, price: &Value) {
        let (case, admin) = (self.case, &self.store.admin);
        let fields = "reverseCharge taxLines { name } discounts { target } giftCardTotal { amount currencyCode }
            amountHeld { amount }
            items { taxPercent unitPrice { amount } components { quantity } product { inStock quantityRule { max } } }";
        let order = get(admin, &format!("order(id: {id}) {{ {fields} }}")).await;
        let [printed, book, plain] = list(&order["items"]) else { panic!("not three items: {order}") };
        assert_eq!(printed["components"] == json!([{"quantity": 2}]), case.shirt == Shirt::Bundle, "{order}");
        assert_eq!(printed["product"]["quantityRule"]["max"] == 3, case.shirt == Shirt::QuantityRule, "{order}");
        assert_eq!(printed["product"]["inStock"], case.shirt != Shirt::LastUnits, "{order}");
        let surcharge = minor(&printed["unitPrice"]) - minor(&plain["unitPrice"]);
        assert_eq!(surcharge.signum(), i64::from(case.print == Print::InputWithSurcharge), "{order}");
        assert_eq!(order["giftCardTotal"]["currencyCode"], case.currency.code());
        assert_eq!(minor(&order["giftCardTotal"]) > 0, case.has_gift_card());
        let is_held = (case.payment, case.book) == (Payment::Held, Book::Paper);
        let rest = minor(&price["total"]) - minor(&order["giftCardTotal"]);
        assert_eq!(held(&order["amountHeld"]), if is_held { rest } else { 0 });
        let applied = list(&order["discounts"]).len();
        match case.discount {
            Discount::None => assert_eq!(applied, 0),
            Discount::FreeShipping => assert_eq!(minor(&price["shippingTotal"]), 0),
            Discount::Several => assert_eq!(applied, 4),
            Discount::ByApp => assert_eq!(applied, 2),
            _ => assert_eq!(applied, 1),
        }
        // A pickup is taxed at the shop, but a download by its billing address.
        let mode = if case.shipping == Shipping::Pickup { Tax::Included } else { case.tax };
        let book_mode = if case.book == Book::Paper { mode } else { case.tax };
        assert_eq!(order["reverseCharge"], book_mode == Tax::ReverseCharge);
        assert_eq!(minor(&price["taxTotal"]) > 0, mode == Tax::Added, "{price}");
        let taxes_download =
            case.book != Book::Paper && case.tax != Tax::ReverseCharge && self.billed_to() != Tax::Export;
        assert_eq!(tax(price) > 0, taxes_download || matches!(mode, Tax::Included | Tax::Added), "{price}");
        if (case.currency, case.price, mode) == (Currency::Own, Price::Regular, Tax::Export) {
            assert_eq!(minor(&plain["unitPrice"]) < 1999, case.fixed == Fixed::NetPricesAndShipping, "{order}");
        }
        if (case.currency, case.shipping, mode) == (Currency::Own, Shipping::ByItemAndClass, Tax::Added) {
            let listed = if case.book == Book::Paper { 720 } else { 365 };
            assert_eq!(
                minor(&price["shippingTotal"]),
                if case.discount == Discount::FreeShipping { 0 } else { listed }
            );
        }
        let by_app = case.rules == Rules::TaxAndChecksByApp;
        if taxes_download && !by_app {
            assert_eq!(book["taxPercent"], self.billed_to().percent(), "the billing address decides");
        }
        assert_eq!(order["taxLines"].to_string().contains("City"), by_app && tax(price) > 0, "{order}");
        let is_this =
            |it: &Value| it["customer"]["email"] == self.email && minor(&it["total"]) == minor(&price["total"]);
        let was_validated = self.store.app.books().validated.iter().any(is_this);
        assert_eq!(was_validated, by_app, "the checkout rule saw the total");

        let regular = self.draft(&self.store.shelves[&(Price::Regular, Discount::None)][0]).await;
        let saving = minor(&regular["prices"]["itemsTotal"]) - minor(&price["itemsTotal"]);
        assert_eq!(saving.signum(), i64::from(case.price != Price::Regular), "the price list");
    }
}
