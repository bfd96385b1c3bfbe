//! Rules for the benchmark shop: discount codes, tax rates, a shipping method and invoices, set through GraphQL.

use serde_json::{Value, json};
use uuid::Uuid;

use super::connection::{Connection, Failure, failed};
use super::fixture;
use super::shop::Shop;

/// Maximum number of codes that one request generates.
const CODES_PER_REQUEST: u32 = 10_000;
const REDUCED: &str = "reduced-rate";

/// A discount code with a usage limit.
#[derive(Clone)]
pub struct Code {
    /// Id of its discount.
    pub discount: Uuid,
    /// The text that shoppers enter.
    pub text: String,
}

/// A shipping zone for Germany with a second tax rate and a second shipping method.
pub struct Zone {
    /// Id of the shipping method.
    pub method: String,
    tax_rate: String,
}

/// An admin's connection to the gateway.
pub struct Merchant(Connection);

impl Merchant {
    /// Connects as an admin.
    pub async fn enter(shop: &Shop) -> Result<Merchant, Failure> {
        let token = fixture::admin_token(shop).map_err(failed)?;
        Ok(Merchant(Connection::open(&shop.gateway, Some(&token)).await?))
    }

    /// Creates a code for 10 % off the order.
    pub async fn create_code(&mut self, limit: u32) -> Result<Code, Failure> {
        let text = Uuid::new_v4().simple().to_string();
        let input = json!({"code": text, "target": "ORDER", "percent": "10", "usageLimit": limit});
        let discount = self.create("CreateDiscount", "discount", input).await?;
        Ok(Code { discount: discount.parse().map_err(failed)?, text })
    }

    /// Stores `count` single-use codes that no cart uses.
    pub async fn store_codes(&mut self, count: u32) -> Result<(), Failure> {
        for stored in (0..count).step_by(CODES_PER_REQUEST as usize) {
            let input = json!({"target": "ORDER", "percent": "5", "requiresCode": true});
            let discount = self.create("CreateDiscount", "discount", input).await?;
            let input = json!({"discountId": discount, "count": CODES_PER_REQUEST.min(count - stored)});
            self.mutate("GenerateDiscountCodes", "", input).await?;
        }
        Ok(())
    }

    /// Creates `count` products of the reduced tax class, and returns their ids.
    pub async fn create_reduced_products(&mut self, count: u32) -> Result<Vec<String>, Failure> {
        let mut products = Vec::new();
        for number in 0..count {
            let input = json!({"name": format!("Bench book {number}"), "sku": Uuid::new_v4(), "price": euros("12.99"),
                "stockQuantity": fixture::STOCK, "taxClass": REDUCED});
            products.push(self.create("CreateProduct", "product", input).await?);
        }
        Ok(products)
    }

    /// Creates the zone: 19 % and 7 % tax included, and express shipping for 9.90.
    pub async fn create_zone(&mut self) -> Result<Zone, Failure> {
        let zone = json!({"countryCode": "DE", "shipping": euros("4.90"), "taxPercent": "19", "taxIncluded": true});
        self.mutate("SetDestination", "", zone).await?;
        let rate = json!({"countryCode": "DE", "taxClass": REDUCED, "percent": "7"});
        let method = json!({"countryCode": "DE", "name": "Express", "price": euros("9.90")});
        Ok(Zone {
            tax_rate: self.create("SetTaxRate", "taxRate", rate).await?,
            method: self.create("CreateShippingMethod", "shippingMethod", method).await?,
        })
    }

    /// Removes the zone, so that the shop has no pricing rules again.
    pub async fn remove_zone(&mut self, zone: Zone) -> Result<(), Failure> {
        self.mutate("RemoveTaxRate", "", json!({"id": zone.tax_rate})).await?;
        self.mutate("RemoveDestination", "", json!({"countryCode": "DE", "currencyCode": "EUR"})).await?;
        Ok(())
    }

    /// Enters the seller's details, so that each confirmed order gets an invoice.
    pub async fn start_invoicing(&mut self) -> Result<(), Failure> {
        let seller = json!({"company": "Bench GmbH", "line1": "Hafenweg 1", "postalCode": "28195", "city": "Bremen",
            "countryCode": "DE", "vatId": "DE123456789"});
        self.mutate("UpdateShop", "", json!({"seller": seller, "invoices": {"timing": "CONFIRMATION"}})).await.map(drop)
    }

    /// Turns invoices off.
    pub async fn stop_invoicing(&mut self) -> Result<(), Failure> {
        self.mutate("UpdateShop", "", json!({"invoices": {"timing": "NEVER"}})).await.map(drop)
    }

    /// Creates a webhook on `order.confirmed`, and returns its id.
    pub async fn create_webhook(&mut self, url: &str) -> Result<String, Failure> {
        self.create("CreateWebhook", "webhook", json!({"url": url, "events": ["order.confirmed"]})).await
    }

    /// Deletes a webhook.
    pub async fn delete_webhook(&mut self, id: &str) -> Result<(), Failure> {
        self.mutate("DeleteWebhook", "", json!({"id": id})).await.map(drop)
    }

    /// Creates 20 price lists, and returns their ids: five each of percentage sales on everything, sales with fixed
    /// prices for `products`, quantity tiers, and other currencies.
    pub async fn create_price_lists(&mut self, products: &[fixture::Product]) -> Result<Vec<String>, Failure> {
        let markets = [("CH", "CHF"), ("GB", "GBP"), ("US", "USD"), ("SE", "SEK"), ("PL", "PLN")];
        let end = "2099-01-01T00:00:00Z";
        let mut lists = Vec::new();
        for (nth, (country, currency)) in markets.into_iter().enumerate() {
            let chosen = products.iter().skip(nth).step_by(markets.len());
            let prices: Vec<Value> = chosen.map(|product| json!({"productId": product.id, "amount": "1.49"})).collect();
            for input in [
                json!({"name": "Sale", "currencyCode": "EUR", "endsAt": end, "percentOff": (5 + nth).to_string()}),
                json!({"name": "Offers", "currencyCode": "EUR", "endsAt": end, "prices": prices}),
                json!({"name": "Tier", "currencyCode": "EUR", "minQuantity": 5 + nth, "percentOff": "20"}),
                json!({"name": country, "currencyCode": currency, "countryCodes": [country], "exchangeRate": "1.1"}),
            ] {
                lists.push(self.create("CreatePriceList", "priceList", input).await?);
            }
        }
        Ok(lists)
    }

    /// Deletes price lists.
    pub async fn delete_price_lists(&mut self, ids: Vec<String>) -> Result<(), Failure> {
        for id in ids {
            self.mutate("DeletePriceList", "", json!({"id": id})).await?;
        }
        Ok(())
    }

    /// Runs a mutation, and returns the id of the object in its payload's `field`.
    async fn create(&mut self, name: &str, field: &str, input: Value) -> Result<String, Failure> {
        let payload = self.mutate(name, &format!("{field} {{ id }}"), input).await?;
        payload[field]["id"].as_str().map(str::to_owned).ok_or_else(|| payload.to_string())
    }

    /// Runs the mutation whose input type is `name` + `Input`. Fails on a user error.
    async fn mutate(&mut self, name: &str, fields: &str, input: Value) -> Result<Value, Failure> {
        let mutation = format!("{}{}", name[..1].to_lowercase(), &name[1..]);
        let query =
            format!("mutation($i: {name}Input!) {{ {mutation}(input: $i) {{ {fields} userErrors {{ message }} }} }}");
        let mut data = self.0.ask(&query, &json!({"i": input})).await?;
        let payload = data[mutation.as_str()].take();
        if payload["userErrors"] == json!([]) { Ok(payload) } else { Err(format!("{mutation}: {payload}")) }
    }
}

fn euros(amount: &str) -> Value {
    json!({"amount": amount, "currencyCode": "EUR"})
}
