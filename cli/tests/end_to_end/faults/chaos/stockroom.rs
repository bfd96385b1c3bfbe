//! Load in the stockroom: staff count and move goods and change a bundle, while orders are sold and shipped.

use rand::RngExt;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use serde_json::{Value, json};

use super::after_sale::{mutate, send};
use crate::support::Client;
use crate::support::stock::bundle_input;

/// Three locations, of which the last does not sell online, and a bundle.
#[derive(Clone)]
pub struct Stockroom {
    pub bundle: String,
    counted: Vec<String>,
    untracked: Option<String>,
    locations: Vec<Value>,
}

impl Stockroom {
    /// The bundle has two units of its first component, and one of each other.
    pub async fn open(admin: &Client, counted: &[String], untracked: Option<String>) -> Stockroom {
        admin.create_location(json!({"name": "Harbour"})).await;
        admin.create_location(json!({"name": "Workshop", "sellsOnline": false})).await;
        let found = admin.graphql("{ locations { id } }", json!({})).await;
        let locations = found["locations"].as_array().expect("locations").iter().map(|it| it["id"].clone()).collect();
        let bundle = admin.create_product("Storm set", "3.00", 0).await;
        let stockroom = Stockroom { bundle, counted: counted.to_vec(), untracked, locations };
        admin.mutate("SetBundle", "", stockroom.contents(2)).await;
        for product in counted {
            admin.mutate("TransferStock", "", stockroom.transfer(product, [0, 1])).await;
        }
        stockroom
    }

    /// Returns a location's id, or null to leave the choice to the shop.
    pub fn any_location(&self, random: &mut SmallRng) -> Value {
        self.locations.get(random.random_range(0..=self.locations.len())).cloned().unwrap_or_default()
    }

    /// Takes one random step. The shop refuses a count that a parcel overtook, and a transfer of missing units.
    pub async fn work(&self, admin: &Client, random: &mut SmallRng) {
        let product = self.counted.choose(random).expect("a component");
        let [from, to] = [(); 2].map(|()| random.random_range(0..self.locations.len()));
        let (name, input) = if random.random_bool(0.1) {
            ("SetBundle", self.contents(random.random_range(1..=3)))
        } else if from == to || random.random_bool(0.5) {
            let query = "query($id: ID!) { product(id: $id) { stock { levels { locationId onHand } } } }";
            let level =
                send(admin, query, json!({"id": product}), random).await["product"]["stock"]["levels"][from].take();
            let read = level["onHand"].as_i64().unwrap_or_else(|| panic!("no level of {product}"));
            let item = json!({"productId": product, "locationId": level["locationId"], "expectedOnHand": read,
                              "onHand": (read + random.random_range(-1..=2)).max(0)});
            ("CountStock", json!({"items": [item]}))
        } else {
            ("TransferStock", self.transfer(product, [from, to]))
        };
        mutate(admin, name, "", input, random).await;
    }

    fn contents(&self, of_first: u32) -> Value {
        let quantities = std::iter::once(of_first).chain(std::iter::repeat(1));
        bundle_input(
            &self.bundle,
            &Vec::from_iter(self.counted.iter().chain(&self.untracked).map(String::as_str).zip(quantities)),
        )
    }

    fn transfer(&self, product: &str, [from, to]: [usize; 2]) -> Value {
        json!({"fromLocationId": self.locations[from], "toLocationId": self.locations[to],
               "items": [{"productId": product, "quantity": 1}]})
    }
}
