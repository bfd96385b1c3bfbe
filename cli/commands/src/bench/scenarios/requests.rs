//! Single-request scenarios: catalogue, product, cart and login. Every response is verified.

use std::sync::Arc;
use std::time::Duration;

use hyper::body::Bytes;
use serde_json::{Value, json};

use super::journeys;
use super::loops::{self, ClosedLoopClient};
use super::outcome::{Outcome, setup_failed};
use crate::bench::connection::{Connection, Failure, data, question};
use crate::bench::fixture::{Buyer, Fixture};
use crate::bench::reference::{self, StaticServer};
use crate::bench::shop::Shop;
use crate::error::Result;

const PRODUCT: &str = "query P($id: ID!) { product(id: $id) { id name description sku price { amount currencyCode }
    stockQuantity inStock imageUrl category { id name } createdAt updatedAt } }";
const ADD: &str = "mutation A($i: AddToCartInput!) { addToCart(input: $i) {
    cart { id itemCount total { amount currencyCode } items { name quantity unitPrice { amount } } } userErrors { code } } }";
const LOGIN: &str =
    "mutation L($i: LoginUserInput!) { loginUser(input: $i) { user { email } token userErrors { code } } }";

/// A request and the bytes that its response must start with.
struct Known {
    question: Bytes,
    response: Bytes,
}

/// Sends known requests round-robin. Comparing bytes keeps the load generator cheap.
struct Reader {
    line: Connection,
    known: Arc<[Known]>,
    next: usize,
}

impl ClosedLoopClient for Reader {
    async fn turn(&mut self) -> Result<(), Failure> {
        self.next = (self.next + 1) % self.known.len();
        let Known { question, response } = &self.known[self.next];
        let reply = self.line.post(question.clone()).await?;
        if reply.starts_with(response) {
            Ok(())
        } else {
            Err(format!("unexpected response: {}", String::from_utf8_lossy(&reply)))
        }
    }
}

async fn readers(gateway: &str, reader: Option<&Buyer>, count: u32, known: &Arc<[Known]>) -> Result<Vec<Reader>> {
    let mut readers = Vec::with_capacity(count as usize);
    for number in 0..count as usize {
        let line = Connection::open(gateway, reader.map(|reader| reader.token.as_str())).await.map_err(setup_failed)?;
        // Each client starts at a different offset.
        let next = number * known.len() / count as usize;
        readers.push(Reader { line, known: Arc::clone(known), next });
    }
    Ok(readers)
}

/// Benchmarks the first catalogue page, and a static response of the same shape and size as a baseline. With a `reader`
/// the requests are signed in, so they bypass the gateway's response cache.
pub async fn catalog(shop: &Shop, reader: Option<&Buyer>, clients: u32, length: Duration) -> Result<Outcome> {
    let question = question(reference::CATALOG, &json!({}));
    let mut line = Connection::open(&shop.gateway, None).await.map_err(setup_failed)?;
    let response = line.post(question.clone()).await.map_err(setup_failed)?;
    let page = data(&response).map_err(setup_failed)?;
    if page["products"]["edges"].as_array().is_none_or(|edges| edges.len() != reference::PAGE) {
        return Err(setup_failed(page.to_string()));
    }
    let known: Arc<[Known]> = Arc::from([Known { question: question.clone(), response: response.clone() }]);

    let fixed = StaticServer::serve(&page).await.map_err(setup_failed)?;
    let reply =
        Connection::open(fixed.url(), None).await.map_err(setup_failed)?.post(question).await.map_err(setup_failed)?;
    if reply != response {
        return Err(setup_failed(format!(
            "the static response differs from the shop's: {}",
            String::from_utf8_lossy(&reply)
        )));
    }
    let compared = loops::closed(shop, readers(fixed.url(), reader, clients, &known).await?, length / 2).await;
    fixed.stop();

    let mut outcome = loops::closed(shop, readers(&shop.gateway, reader, clients, &known).await?, length).await;
    // A client stops at its first failure, which would make the baseline look slower than it is.
    outcome.failures.extend(compared.failures.iter().map(|failure| format!("static baseline: {failure}")));
    Ok(Outcome { reference_rate: Some(compared.measured().rate), ..outcome })
}

/// Benchmarks the product page query.
pub async fn product(shop: &Shop, market: &Fixture, clients: u32, length: Duration) -> Result<Outcome> {
    let known = product_pages(shop, market).await?.into();
    Ok(loops::closed(shop, readers(&shop.gateway, None, clients, &known).await?, length).await)
}

/// Runs [`product`] in an idle shop, and then while one client buys the same products without pause.
pub async fn product_selling(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    shop.rest().await;
    let reference = product(shop, market, clients, length).await?;
    let mut known = product_pages(shop, market).await?;
    for Known { response, .. } in &mut known {
        let stock = String::from_utf8_lossy(response).find("stockQuantity");
        response.truncate(stock.unwrap_or(usize::MAX));
    }
    let readers = readers(&shop.gateway, None, clients, &known.into()).await?;
    let (mut outcome, sales) =
        tokio::join!(loops::closed(shop, readers, length), journeys::checkout(shop, market, 1, length));
    outcome.failures.extend(sales?.failures);
    Ok(outcome.compared_with(reference))
}

async fn product_pages(shop: &Shop, market: &Fixture) -> Result<Vec<Known>> {
    let mut line = Connection::open(&shop.gateway, None).await.map_err(setup_failed)?;
    let mut known = Vec::with_capacity(market.wares.len());
    for ware in &market.wares {
        let question = question(PRODUCT, &json!({"id": ware.id}));
        let response = line.post(question.clone()).await.map_err(setup_failed)?;
        let product = data(&response).map_err(setup_failed)?;
        if product["product"]["id"] != ware.id.as_str() || product["product"]["price"]["amount"] != ware.price.as_str()
        {
            return Err(setup_failed(product.to_string()));
        }
        known.push(Known { question, response });
    }
    Ok(known)
}

/// Benchmarks adding a product to a new cart.
pub async fn cart(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    let mut collectors = Vec::with_capacity(clients as usize);
    for _ in 0..clients {
        let line = Connection::open(&shop.gateway, None).await.map_err(setup_failed)?;
        collectors.push(Collector { line, market: Arc::clone(market) });
    }
    let before = carts(shop).await?;
    let mut outcome = loops::closed(shop, collectors, length).await;
    let made = carts(shop).await? - before;
    if made != outcome.turns as i64 && outcome.failures.is_empty() {
        outcome.failures.push(format!("the API confirmed {} carts, but the database has {made}", outcome.turns));
    }
    Ok(outcome)
}

async fn carts(shop: &Shop) -> Result<i64> {
    let count = "SELECT count(*) AS carts FROM cart.carts";
    Ok(shop.owner().await?.query_one(count, &[]).await?.get("carts"))
}

struct Collector {
    line: Connection,
    market: Arc<Fixture>,
}

impl ClosedLoopClient for Collector {
    async fn turn(&mut self) -> Result<(), Failure> {
        let ware = self.market.next_product();
        let reply = self.line.ask(ADD, &json!({"i": {"productId": ware.id, "quantity": 1}})).await?;
        let cart = &reply["addToCart"]["cart"];
        let price = Value::from(ware.price.as_str());
        let is_right = cart["id"].is_string()
            && cart["itemCount"] == 1
            && cart["total"]["amount"] == price
            && cart["items"][0]["quantity"] == 1
            && cart["items"][0]["unitPrice"]["amount"] == price;
        if is_right { Ok(()) } else { Err(reply.to_string()) }
    }
}

/// Benchmarks logins, including bcrypt verification.
pub async fn login(shop: &Shop, market: &Arc<Fixture>, clients: u32, length: Duration) -> Result<Outcome> {
    let mut visitors = Vec::with_capacity(clients as usize);
    for _ in 0..clients {
        let line = Connection::open(&shop.gateway, None).await.map_err(setup_failed)?;
        visitors.push(Visitor { line, market: Arc::clone(market) });
    }
    Ok(loops::closed(shop, visitors, length).await)
}

struct Visitor {
    line: Connection,
    market: Arc<Fixture>,
}

impl ClosedLoopClient for Visitor {
    async fn turn(&mut self) -> Result<(), Failure> {
        let buyer = self.market.next_buyer();
        let input = json!({"i": {"email": buyer.email, "password": self.market.password}});
        let reply = self.line.ask(LOGIN, &input).await?;
        let is_right =
            reply["loginUser"]["user"]["email"] == buyer.email.as_str() && reply["loginUser"]["token"].is_string();
        if is_right { Ok(()) } else { Err(reply.to_string()) }
    }
}
