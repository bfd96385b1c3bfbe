//! Removal of the demo page's samples, whose codes are public. `web/shop/src/demo/samples/samples.ts` creates them.

use cart_client::demo_samples::DemoSamplesApi;
use cart_client::discounts::{DiscountTerms, DiscountsApi, UpdateDiscount};
use cart_client::shipping::ShippingApi;
use domain::{Currency, DiscountTarget, Money};
use service::{Caller, Error, async_methods};

use crate::pricing::Pricing;
use crate::pricing::discounts::repository;

const DEMO_ADMIN: &str = "admin@prost.example";
const METHODS: [&str; 2] = ["Demo express", "Demo shop counter"];

#[async_methods]
impl DemoSamplesApi for Pricing {
    async fn remove_demo_samples(&self, caller: &Caller) -> Result<(), Error> {
        // One key cannot serve several changes.
        let caller = caller.with_idempotency_key(None);
        let samples = discounts();
        let codes: Vec<&str> = samples.iter().filter_map(|sample| sample.code.as_deref()).collect();
        // An owner who has kept the demo admin's account added the samples with it.
        let is_demo_admin = caller.user().is_ok_and(|claims| claims.email == DEMO_ADMIN);
        let owner = (!is_demo_admin).then_some(caller.actor()?);
        let found = {
            let db = self.database.read().await?;
            repository::enabled_of_others(&db, &codes, owner.as_deref()).await?
        };
        for (id, terms) in found {
            // The demo page renews the usage limit, and the sale's category differs from shop to shop.
            if samples.contains(&DiscountTerms { usage_limit: None, category_ids: Vec::new(), ..terms }) {
                self.discounts
                    .update_discount(&caller, id, UpdateDiscount { disabled: Some(true), ..Default::default() })
                    .await?;
            }
        }
        for method in self.shipping_methods(&caller).await? {
            if !method.is_default && method.terms.name.as_deref().is_some_and(|name| METHODS.contains(&name)) {
                self.delete_shipping_method(&caller, method.id).await?;
            }
        }
        Ok(())
    }
}

fn discounts() -> [DiscountTerms; 4] {
    let sample = |name: &str, code: Option<&str>, target| DiscountTerms {
        name: Some(name.to_owned()),
        code: code.map(str::to_owned),
        ..DiscountTerms::new(target)
    };
    let (percent, euros) = (|text: &str| text.parse().ok(), |text: &str| Money::parse(text, Currency::EUR).ok());
    [
        DiscountTerms {
            percent: percent("10"),
            ..sample("Welcome discount", Some("WELCOME10"), DiscountTarget::Order)
        },
        DiscountTerms {
            percent: percent("100"),
            ..sample("Free shipping", Some("SHIPFREE"), DiscountTarget::Shipping)
        },
        DiscountTerms {
            amount: euros("5"),
            min_subtotal: euros("30"),
            ..sample("Early bird", Some("FIRST3"), DiscountTarget::Order)
        },
        DiscountTerms { percent: percent("15"), ..sample("Demo tea sale", None, DiscountTarget::Product) },
    ]
}
