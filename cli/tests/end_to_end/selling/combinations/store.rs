//! A German shop that offers every value at once. The products decide the price and the discount, and the address the tax.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::routing::post;
use axum::{Json, Router};
use chrono::{TimeDelta, Utc};
use futures_util::{StreamExt, stream};
use serde_json::{Value, json};
use service::Role;
use testkit::{MailServer, ReceivedEmail};
use tokio::net::TcpListener;

use super::cases::{Book, Case, Currency, Discount, Fixed, Price, Print, Shipping, Shirt, Tax};
use super::{PARALLEL_CASES, get, list, text, with};
use crate::support::app::App;
use crate::support::drafts::eur;
use crate::support::stock::bundle_input;
use crate::support::{Client, Shop};

/// The content of every download.
pub const FILE: &str = "Chapter one";

/// The products that one kind of price and of discount applies to.
#[derive(Clone)]
pub struct Shelf {
    /// Two sizes of a shirt at one price, and a more expensive third.
    pub medium: Value,
    pub large: Value,
    pub extra_large: Value,
    /// It has a reduced tax rate.
    pub book: Value,
    /// It has the standard rate, which differs in each country.
    pub download: Value,
    pub codes: Vec<Value>,
}

impl Shelf {
    pub fn edition(&self, book: Book) -> &Value {
        match book {
            Book::Paper => &self.book,
            Book::Download | Book::DownloadBilledToFrance => &self.download,
        }
    }
}

/// Everything that the shop has sent, oldest first.
#[derive(Default)]
pub struct Sent {
    pub emails: Vec<ReceivedEmail>,
    pub webhooks: Vec<Value>,
}

pub struct Store {
    pub shop: Shop,
    pub admin: Client,
    pub app: App,
    pub app_method: Value,
    pub group: Value,
    /// Several discounts have a second shelf, for which they were created in reverse order.
    pub shelves: HashMap<(Price, Discount), Vec<Shelf>>,
    /// The shelf of each case, by its number. It has its own shirts, unless there are plenty.
    pub of_case: HashMap<usize, Shelf>,
    pub methods: HashMap<(Tax, Shipping), Value>,
    pub sent: Arc<Mutex<Sent>>,
}

impl Currency {
    pub fn code(self) -> &'static str {
        self.code_and_rate().0
    }

    fn code_and_rate(self) -> (&'static str, Option<&'static str>) {
        match self {
            Currency::Own => ("EUR", None),
            Currency::AtRateOne => ("USD", Some("1")),
            Currency::Converted => ("SEK", Some("11.37")),
            Currency::WithoutDecimals => ("JPY", Some("163.2")),
        }
    }
}

impl Print {
    pub fn key(self) -> &'static str {
        match self {
            Print::Metadata => "print",
            Print::Input => "name",
            Print::InputWithSurcharge => "embroidery",
        }
    }
}

impl Tax {
    /// Returns the standard rate of the address's country.
    pub fn percent(self) -> String {
        (19 + self as u8).to_string()
    }

    pub fn address(self) -> Value {
        let (country, postal_code, city) = match self {
            Tax::Included => ("DE", "10115", "Berlin"),
            Tax::Added => ("AT", "1010", "Wien"),
            Tax::ReverseCharge => ("FR", "75001", "Paris"),
            Tax::Export => ("ES", "35001", "Las Palmas"),
        };
        json!({"fullName": "Ada", "line1": "Street 1", "city": city, "postalCode": postal_code, "countryCode": country})
    }
}

impl Discount {
    /// Returns the inputs of the discounts. Their codes end in `suffix`.
    fn inputs(self, suffix: &str) -> Vec<Value> {
        let code = |name: &str| format!("{name}-{suffix}");
        let countries = Vec::from_iter(Tax::ALL.iter().map(|tax| tax.address()["countryCode"].take()));
        let percent = json!({"target": "ORDER", "percent": "15", "code": code("PERCENT"), "perCustomerLimit": 1,
            "countryCodes": countries});
        let fixed =
            json!({"target": "ORDER", "amount": eur("10.00"), "minSubtotal": eur("20.00"), "code": code("TEN")});
        let automatic = json!({"target": "PRODUCT", "percent": "12.5"});
        let free_unit =
            json!({"target": "PRODUCT", "percent": "100", "buyXGetY": {"buyQuantity": 2, "getQuantity": 1}});
        match self {
            Discount::None | Discount::ByApp => Vec::new(),
            Discount::PercentCode => vec![percent],
            Discount::FixedCode => vec![fixed],
            Discount::ByCategoryRule => vec![automatic],
            Discount::ThreeForTwo => vec![free_unit],
            Discount::FreeShipping => {
                vec![json!({"target": "SHIPPING", "percent": "100", "minSubtotal": eur("20.00")})]
            }
            Discount::Several => vec![free_unit, automatic, fixed, percent],
        }
    }
}

impl Store {
    pub async fn open(cases: &[Case]) -> Store {
        let sent = Arc::<Mutex<Sent>>::default();
        let (smtp, outside) = (receive_emails(Arc::clone(&sent)).await, receive_requests(Arc::clone(&sent)).await);
        let (vies, hashing_threads) = (format!("{outside}/vies"), PARALLEL_CASES.to_string());
        let settings = [
            ("SMTP_URL", smtp.as_str()),
            ("MAIL_FROM", "orders@shop.test"),
            ("SHOP_URL", "https://shop.test"),
            ("CART_VIES_URL", vies.as_str()),
            ("TRUSTED_PROXIES", "127.0.0.1"),
            ("WEBHOOKS_ALLOW_PRIVATE", "true"),
            // A low-priority hash takes seconds beside other tests, so the cases must not queue for one thread.
            ("BCRYPT_THREADS", hashing_threads.as_str()),
        ];
        let shop = Shop::with_settings(&settings, None).await;
        let admin = shop.client().signed_in(Role::Admin);
        admin.turn_invoices_on().await;
        let terms = json!({"reverseCharge": true, "payAtPickup": true, "chargeAtShipping": true,
            "cashOnDelivery": {"enabled": true, "maxTotal": eur("200.00")},
            "bankTransfer": {"enabled": true, "instructions": "IBAN DE02 1203 0000 0000 2020 51"}});
        admin.mutate("UpdateShop", "", terms).await;
        let events = ["order.confirmed", "order.updated"];
        admin.mutate("CreateWebhook", "", json!({"url": format!("{outside}/webhook"), "events": events})).await;
        let group = create(&admin, "customerGroup", json!({"name": "Trade"})).await;

        let app = App::start().await;
        let app_method = app.connect(&admin, &["PAYMENT", "SHIPPING_RATES", "DISCOUNTS"]).await;

        let (shelves, of_case, methods) = Default::default();
        let mut store = Store { shop, admin, app, app_method, group, shelves, of_case, methods, sent };
        store.add_price_lists().await;
        store.add_zones().await;
        for discount in Discount::ALL {
            let tag = format!("{discount:?}");
            store.add_shelves(*discount, &tag, discount.inputs(&tag)).await;
        }
        let reversed = Discount::Several.inputs("Reversed").into_iter().rev().collect();
        store.add_shelves(Discount::Several, "Reversed", reversed).await;
        let cloth = store.admin.create_product("Cloth", "1.00", 10_000).await;
        let shelves = stream::iter(cases).map(|case| store.shelf_for(*case, &cloth));
        let of_case = shelves.buffer_unordered(PARALLEL_CASES).collect().await;
        store.of_case = of_case;
        store.add_rate_of_app().await;
        store
    }

    async fn shelf_for(&self, case: Case, cloth: &str) -> (usize, Shelf) {
        let shared = self.shelves[&(case.price, case.discount)][0].clone();
        let stock = match case.shirt {
            Shirt::Plenty => return (case.number, shared),
            Shirt::Bundle => [0; 3],
            Shirt::QuantityRule => [10_000; 3],
            // The order, an exchange and an edit take this many.
            Shirt::LastUnits => [3, 3, 1],
        };
        let [medium, large, extra_large] = self.add_shirts(&format!("{:?}", case.discount), case.price, stock).await;
        if case.shirt == Shirt::QuantityRule {
            // Only both lines together reach the maximum, and staff may add fewer than the minimum.
            let rule = json!({"id": medium, "quantityRule": {"min": 2, "max": 3}});
            self.admin.mutate("UpdateProductGroup", "", rule).await;
        }
        if case.shirt == Shirt::Bundle {
            for (shirt, units) in [(&medium, 2), (&large, 3), (&extra_large, 4)] {
                self.admin.mutate("SetBundle", "", bundle_input(text(shirt), &[(cloth, units)])).await;
            }
        }
        (case.number, Shelf { medium, large, extra_large, ..shared })
    }

    /// Returns the ids of the three sizes.
    async fn add_shirts(&self, tag: &str, price: Price, stock: [u32; 3]) -> [Value; 3] {
        let shirt = async |size: &str, amount: &str, stock: u32, group: &Value| {
            let fields = json!({"name": "Shirt", "price": eur(amount), "stockQuantity": stock, "groupId": group,
                "options": [{"name": "Size", "value": size}]});
            self.add_product(tag, price, fields).await
        };
        let medium = shirt("M", "19.99", stock[0], &Value::Null).await;
        let group = &medium["groupId"];
        let (large, extra_large) =
            (shirt("L", "19.99", stock[1], group).await, shirt("XL", "24.49", stock[2], group).await);
        let inputs = json!([{"key": Print::Input.key(), "label": "Name", "type": "TEXT", "maxLength": 20},
            {"key": Print::InputWithSurcharge.key(), "label": "Embroidery", "type": "TEXT", "surcharge": eur("3.33")}]);
        self.admin.mutate("SetProductInputs", "", json!({"groupId": group, "inputs": inputs})).await;
        [medium, large, extra_large].map(|mut product| product["id"].take())
    }

    async fn add_product(&self, tag: &str, price: Price, fields: Value) -> Value {
        let input = json!({"sku": uuid::Uuid::new_v4(), "stockQuantity": 10_000, "tags": [tag, format!("{price:?}")]});
        self.admin.mutate("CreateProduct", "product { id groupId }", with(input, fields)).await["product"].take()
    }

    async fn add_rate_of_app(&mut self) {
        let (shopper, book) = (self.shop.client(), &self.shelves[&(Price::Regular, Discount::None)][0].book);
        let cart = shopper.cart_with(text(book), 1).await;
        let cart =
            get(&shopper, &format!(r#"cart(id: "{cart}") {{ shippingOptions(countryCode: "DE") {{ id name }} }}"#))
                .await;
        let rate =
            list(&cart["shippingOptions"]).iter().find(|option| option["name"] == "Courier").expect("the app's rate");
        self.methods.extend(Tax::ALL.iter().map(|tax| ((*tax, Shipping::ByApp), rate["id"].clone())));
    }

    async fn add_price_lists(&self) {
        for currency in Currency::ALL {
            if let (code, Some(rate)) = currency.code_and_rate() {
                create(&self.admin, "priceList", json!({"name": code, "currencyCode": code, "exchangeRate": rate}))
                    .await;
            }
        }
        for price in Price::ALL {
            let terms = match price {
                Price::Regular => continue,
                Price::Sale => json!({"percentOff": "20", "endsAt": Utc::now() + TimeDelta::days(1)}),
                Price::Group => json!({"percentOff": "30", "customerGroupId": self.group}),
                // Only both lines of the shirt together reach it.
                Price::Tier => json!({"percentOff": "7", "minQuantity": 3}),
            };
            let tag = format!("{price:?}");
            let category = self.category_of(&tag).await;
            let input = json!({"name": tag, "currencyCode": "EUR", "allCurrencies": true, "categoryIds": [category]});
            create(&self.admin, "priceList", with(input, terms)).await;
        }
    }

    /// Saves the zones, and chooses which prices are the same in all of them.
    pub async fn fix(&self, fixed: Fixed) {
        let is_net = fixed == Fixed::NetPricesAndShipping;
        self.admin.mutate("UpdateShop", "", json!({"sameNetPrices": is_net})).await;
        for tax in Tax::ALL {
            let zone = json!({"countryCode": tax.address()["countryCode"], "shipping": eur("4.90"),
                "taxPercent": tax.percent(), "taxIncluded": *tax != Tax::Added, "shippingExcludesTax": is_net});
            self.admin.mutate("SetDestination", "", zone).await;
        }
    }

    async fn add_zones(&mut self) {
        self.fix(Fixed::GrossPrices).await;
        for tax in Tax::ALL {
            let country = json!({"countryCode": tax.address()["countryCode"]});
            self.admin
                .mutate("SetTaxRate", "", with(json!({"taxClass": "books", "percent": "7"}), country.clone()))
                .await;
            for shipping in Shipping::ALL {
                let method = match shipping {
                    Shipping::Flat | Shipping::ByApp => continue,
                    // Some carts reach this, and the cheaper ones do not.
                    Shipping::FreeOver => json!({"name": "Express", "price": eur("9.95"), "freeFrom": eur("55.00")}),
                    Shipping::ByItemAndClass => json!({"name": "Freight", "price": eur("2.00"), "surcharges": {
                        "itemPrice": eur("0.55"), "classes": [{"shippingClass": "heavy", "price": eur("3.00")}]}}),
                    Shipping::ByPostalCode => json!({"name": "Local", "price": eur("3.45"),
                        "postalCodes": [format!("{}*", &text(&tax.address()["postalCode"])[..2])]}),
                    Shipping::Pickup => json!({"name": "Shop", "price": eur("1.00"), "pickup": true}),
                };
                let id = create(&self.admin, "shippingMethod", with(method, country.clone())).await;
                self.methods.insert((*tax, *shipping), id);
            }
        }
    }

    /// Creates discounts for the products with `tag`, and such products for each kind of price.
    async fn add_shelves(&mut self, discount: Discount, tag: &str, inputs: Vec<Value>) {
        let scope = json!({"categoryIds": [self.category_of(tag).await], "combinable": true});
        let codes: Vec<Value> = inputs.iter().filter_map(|input| input.get("code").cloned()).collect();
        for input in inputs {
            create(&self.admin, "discount", with(input, scope.clone())).await;
        }
        for price in Price::ALL {
            let [medium, large, extra_large] = self.add_shirts(tag, *price, [10_000; 3]).await;
            let book = json!({"name": "Book", "price": eur("12.35"), "taxClass": "books", "shippingClass": "Heavy"});
            let download = json!({"name": "Audiobook", "price": eur("12.35"), "requiresShipping": false});
            let book = self.add_product(tag, *price, book).await["id"].take();
            let download = self.add_product(tag, *price, download).await["id"].take();
            let shelf = Shelf { medium, large, extra_large, book, download, codes: codes.clone() };
            self.admin.attach_file(text(&shelf.download), "book.txt", FILE.as_bytes()).await;
            self.shelves.entry((*price, discount)).or_default().push(shelf);
        }
    }

    async fn category_of(&self, tag: &str) -> Value {
        create(&self.admin, "category", json!({"name": tag, "rules": {"tags": [tag]}})).await
    }
}

/// Creates an object such as a `priceList`, and returns its id.
async fn create(admin: &Client, kind: &str, input: Value) -> Value {
    let mutation = format!("Create{}{}", kind[..1].to_uppercase(), &kind[1..]);
    admin.mutate(&mutation, &format!("{kind} {{ id }}"), input).await[kind]["id"].take()
}

/// Starts a mail server, and returns its URL.
async fn receive_emails(sent: Arc<Mutex<Sent>>) -> String {
    let mut server = MailServer::start().await;
    let url = server.url().to_owned();
    tokio::spawn(async move {
        loop {
            // `next_email` fails after a longer silence.
            if let Ok(email) = tokio::time::timeout(Duration::from_secs(5), server.next_email()).await {
                sent.lock().expect("not poisoned").emails.push(email);
            }
        }
    });
    url
}

/// Starts a webhook receiver and a double of VIES, and returns their base URL.
async fn receive_requests(sent: Arc<Mutex<Sent>>) -> String {
    let webhook = move |Json(mut body): Json<Value>| async move {
        sent.lock().expect("not poisoned").webhooks.push(body["data"].take());
    };
    let vies = |_: String| async { Json(json!({"valid": true})) };
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("an address"));
    let routes = Router::new().route("/webhook", post(webhook)).route("/vies", post(vies));
    tokio::spawn(axum::serve(listener, routes).into_future());
    url
}
