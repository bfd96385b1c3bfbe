//! Random price lists and shoppers, against the manual's rules in whole cents.

use chrono::{TimeDelta, Utc};
use domain::UserId;
use futures_util::future::join_all;
use rand::rngs::SmallRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};
use service::Role;

use super::{SOON, add, change, create_group, create_list, decimal, page_price, pay, shown};
use crate::support::{Client, Shop, Transport, oracle};

const SEED: u64 = 45;
const BASE_CENTS: [i64; 3] = [999, 1_450, 2_333];
const COUNTRIES: [&str; 3] = ["DE", "CH", "LI"];
const CURRENCIES: [&str; 2] = ["EUR", "CHF"];

#[derive(Debug)]
struct List {
    currency: &'static str,
    countries: Vec<&'static str>,
    group: Option<usize>,
    min_quantity: i64,
    /// Start and end, in hours from now.
    hours: Option<(i64, i64)>,
    percent_off: Option<i64>,
    fixed: [Option<i64>; 3],
}

#[derive(Debug)]
struct Shopper {
    country: &'static str,
    currency: &'static str,
    group: Option<usize>,
    /// Products with quantities. A product may be added twice.
    additions: [(usize, i64); 3],
}

impl List {
    fn random(random: &mut SmallRng) -> List {
        List {
            currency: CURRENCIES[random.random_range(0..2)],
            countries: COUNTRIES.into_iter().filter(|_| random.random_bool(0.3)).collect(),
            group: random.random_bool(0.3).then(|| random.random_range(0..2)),
            min_quantity: *[1, 1, 1, 3, 6].choose(random).expect("not empty"),
            hours: *[None, None, None, Some((-2, -1)), Some((-1, 1)), Some((-1, 1)), Some((1, 2))]
                .choose(random)
                .expect("not empty"),
            percent_off: random.random_bool(0.4).then(|| random.random_range(1..60)),
            fixed: BASE_CENTS.map(|base| random.random_bool(0.5).then(|| random.random_range(base / 2..base * 3 / 2))),
        }
    }

    fn input(&self, products: &[String], groups: &[(Value, UserId)]) -> Value {
        let at = |hours| Utc::now() + TimeDelta::hours(hours);
        let (start, end) = self.hours.map(|(start, end)| (at(start), at(end))).unzip();
        let fixed = products.iter().zip(self.fixed);
        let prices: Vec<Value> =
            fixed.filter_map(|(id, cents)| cents.map(|it| json!({"productId": id, "amount": decimal(it)}))).collect();
        json!({"countryCodes": self.countries, "customerGroupId": self.group.map(|group| &groups[group].0),
            "minQuantity": self.min_quantity, "startsAt": start, "endsAt": end, "prices": prices,
            "allCurrencies": false, "percentOff": self.percent_off.map(|percent| percent.to_string())})
    }
}

impl Shopper {
    fn random(random: &mut SmallRng) -> Shopper {
        Shopper {
            country: COUNTRIES[random.random_range(0..3)],
            currency: CURRENCIES[random.random_range(0..2)],
            group: random.random_bool(0.6).then(|| random.random_range(0..2)),
            additions: [(); 3].map(|()| (random.random_range(0..3), random.random_range(1..6))),
        }
    }

    fn expected_cents(&self, lists: &[List], product: usize, quantity: i64) -> i64 {
        let applies = |list: &&List| {
            list.currency == self.currency
                && (list.countries.is_empty() || list.countries.contains(&self.country))
                && (list.group.is_none() || list.group == self.group)
                && list.min_quantity <= quantity
                && list.hours.is_none_or(|(start, end)| start < 0 && 0 < end)
        };
        let (mut regular, offers): (Vec<&List>, Vec<&List>) =
            lists.iter().rev().filter(applies).partition(|list| {
                (list.group, list.hours, list.percent_off, list.min_quantity) == (None, None, None, 1)
            });
        regular.sort_by_key(|list| (list.countries.is_empty(), list.countries.len()));
        let share = |cents: i64, percent: i64| (cents * percent + 50) / 100;
        let converted = share(BASE_CENTS[product], if self.currency == "CHF" { 93 } else { 100 });
        let regular = regular.iter().find_map(|list| list.fixed[product]).unwrap_or(converted);
        let offer = |list: &List| list.fixed[product].or(list.percent_off.map(|off| share(regular, 100 - off)));
        offers.into_iter().filter_map(offer).fold(regular, i64::min)
    }

    async fn buys_at_the_expected_prices(&self, client: Client, lists: &[List], products: &[String]) {
        let money = |cents| format!("{} {}", decimal(cents), self.currency);
        let browser = client.with_header("prost-country", self.country).with_header("prost-currency", self.currency);
        let mut cart =
            change(&client, "CreateCart", json!({"countryCode": self.country, "currencyCode": self.currency})).await;
        let mut quantities = [0; 3];
        for (product, quantity) in self.additions {
            let expected = money(self.expected_cents(lists, product, 1));
            assert_eq!(page_price(&browser, &products[product]).await, expected, "{self:?} {lists:?}");
            cart = add(&client, &cart, &products[product], quantity).await;
            quantities[product] += quantity;
            let lines = quantities.into_iter().enumerate();
            let total: i64 = lines.map(|(product, units)| units * self.expected_cents(lists, product, units)).sum();
            assert_eq!(shown(&cart["total"]), money(total), "{self:?} {lists:?}");
        }
        assert_eq!(pay(&client, &cart, self.country, None).await, shown(&cart["total"]), "{self:?} {lists:?}");
    }
}

#[tokio::test]
async fn page_cart_order_and_payment_agree_for_random_price_lists() {
    let shop = Shop::in_one_process(Transport::Postgres).await;
    let (admin, mut random) = (shop.client().signed_in(Role::Admin), SmallRng::seed_from_u64(SEED));
    let mut products = Vec::new();
    for cents in BASE_CENTS {
        products.push(admin.create_product("Tea", &decimal(cents), 1_000).await);
    }
    let groups = [create_group(&admin, "cafes").await, create_group(&admin, "hotels").await];
    create_list(&admin, "CHF", json!({"exchangeRate": "0.93"})).await;
    for _ in 0..4 {
        let lists = [(); 12].map(|()| List::random(&mut random));
        let mut ids = Vec::new();
        for list in &lists {
            ids.push(create_list(&admin, list.currency, list.input(&products, &groups)).await);
        }
        let shoppers = [(); 10].map(|()| Shopper::random(&mut random));
        join_all(shoppers.iter().map(|shopper| {
            let user = shopper.group.map_or_else(UserId::new, |group| groups[group].1);
            shopper.buys_at_the_expected_prices(admin.signed_in_as(user, Role::User), &lists, &products)
        }))
        .await;
        for id in ids {
            admin.mutate("DeletePriceList", "", json!({"id": id})).await;
        }
    }
    oracle::holds(&shop, 0, SOON).await;
}
