//! Shipping labels at every step when a kill comes. They share the shop and the unreliable app of the providers' test.

use futures_util::future::join_all;
use reqwest::Method;
use serde_json::json;
use service::Role;
use testkit::eventually;

use super::RECOVERY;
use crate::support::app::App;
use crate::support::app::carrier::Pause::{AfterEffect, BeforeEffect};
use crate::support::drafts::address_of;
use crate::support::{Client, Shop, oracle};

const FUNCTIONS: &str = "CREATE OR REPLACE FUNCTION orders.postpone() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN NEW.due_at = now() + interval '1 day'; RETURN NEW; END $$;
    CREATE OR REPLACE FUNCTION orders.refuse() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN RAISE 'a test keeps this parcel waiting'; END $$";
/// Ends the leases and retry delays, instead of waiting for them.
const RESUME: &str = "DROP FUNCTION orders.postpone, orders.refuse CASCADE;
    UPDATE orders.labels SET leased_until = NULL, attempts = 0, due_at = now() WHERE due_at IS NOT NULL";

/// Orders, named for the step that their label has reached.
pub struct Interrupted {
    admin: Client,
    not_asked: String,
    asked: String,
    sold: String,
    /// Sold, and then staff corrected the address.
    readdressed: String,
    /// The reply is stored, and the parcel is not.
    stored: String,
    void_asked: String,
    voided: String,
}

impl Interrupted {
    /// Brings one label to each step, and keeps it there.
    pub async fn at_every_step(shop: &Shop, app: &App, product: &str) -> Interrupted {
        let (admin, owner) = (shop.client().signed_in(Role::Admin), shop.database.owner().await);
        let orders = join_all((0..7).map(|_| Box::pin(admin.order_to_ship(product)))).await;
        let [not_asked, asked, sold, readdressed, stored, void_asked, voided] = orders.try_into().expect("seven");
        let triggers = format!(
            "{FUNCTIONS};
             CREATE TRIGGER postpone BEFORE INSERT ON orders.labels
                 FOR EACH ROW WHEN (NEW.order_id = '{not_asked}') EXECUTE FUNCTION orders.postpone();
             CREATE TRIGGER refuse BEFORE INSERT ON orders.fulfillments
                 FOR EACH ROW WHEN (NEW.order_id = '{stored}') EXECUTE FUNCTION orders.refuse()"
        );
        owner.batch_execute(&triggers).await.expect("create the triggers");

        admin.buy_labels(&[&not_asked, &void_asked, &voided]).await;
        let to_void = [admin.labels_in(&void_asked, &["BOUGHT"]).await, admin.labels_in(&voided, &["BOUGHT"]).await];
        let pauses = [
            (&stored, AfterEffect),
            (&asked, BeforeEffect),
            (&sold, AfterEffect),
            (&readdressed, AfterEffect),
            (&void_asked, BeforeEffect),
            (&voided, AfterEffect),
        ];
        app.books().carrier.pauses.extend(pauses.map(|(order, pause)| (order.clone(), pause)));
        // The worker waits for this purchase, and then takes the other five labels in one batch.
        admin.buy_labels(&[&stored]).await;
        until_paused(app, 1).await;
        admin.buy_labels(&[&asked, &sold, &readdressed]).await;
        for label in to_void {
            admin.mutate("VoidLabel", "", json!({"id": label})).await;
        }
        app.books().carrier.pauses.remove(&stored);
        until_paused(app, pauses.len()).await;
        let replies = format!("SELECT count(reference) FROM orders.labels WHERE order_id = '{stored}'");
        eventually(RECOVERY, || async {
            if oracle::count(&owner, &replies).await == 1 { Ok(()) } else { Err("the reply is not stored".to_owned()) }
        })
        .await;
        let correction = json!({"id": readdressed, "shippingAddress": address_of("Ines Brandt")});
        admin.mutate("CorrectOrderAddress", "", correction).await;
        Interrupted { admin, not_asked, asked, sold, readdressed, stored, void_asked, voided }
    }

    /// Lets the waiting requests take effect, although nobody reads their responses any more.
    pub async fn resume(shop: &Shop, app: &App) {
        shop.database.owner().await.batch_execute(RESUME).await.expect("resume the labels");
        let carrier = &mut app.books().carrier;
        carrier.pauses.clear();
        carrier.paused.clear();
    }

    /// Asserts that each label was sold once, and has its parcel or is void. Then prints and delivers some.
    pub async fn finish(&self, app: &App) {
        let admin = &self.admin;
        for order in [&self.readdressed, &self.void_asked, &self.voided] {
            admin.labels_agree(app, order, &["VOIDED"]).await;
        }
        admin.buy_labels(&[&self.voided]).await;
        let (shipped, mut labels) = ([&self.not_asked, &self.asked, &self.sold, &self.stored], Vec::new());
        for order in shipped {
            labels.push(admin.labels_agree(app, order, &["BOUGHT"]).await);
        }
        let print = admin.request_to(Method::POST, "/downloads/labels").json(&json!({"ids": labels}));
        let file = print.send().await.expect("a response").error_for_status().expect("the labels");
        assert!(file.bytes().await.expect("a body").starts_with(b"%PDF-"));

        app.books().carrier.status = Some("delivered");
        admin.track_until(&self.sold, &labels[2], "DELIVERED").await;
        admin.order_in(&self.sold, &["DELIVERED"], RECOVERY).await;
        admin.labels_agree(app, &self.voided, &["VOIDED", "BOUGHT"]).await;
        app.books().carrier.status = None;
    }
}

/// Waits until the app has kept requests for this many orders waiting.
async fn until_paused(app: &App, count: usize) {
    eventually(RECOVERY, || async {
        let paused = app.books().carrier.paused.clone();
        if paused.len() == count { Ok(()) } else { Err(format!("only {paused:?} have waited")) }
    })
    .await;
}
