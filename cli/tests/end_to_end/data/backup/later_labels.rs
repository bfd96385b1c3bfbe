//! Shipping labels that are bought or voided after a backup.

use serde_json::json;
use service::Role;

use crate::support::app::App;
use crate::support::{Client, Shop};

/// Orders from before the backup, named for what happens to their label after it.
pub struct Orders {
    app: App,
    bought: String,
    voided: String,
    /// Bought, but the restore cannot read it, as on another machine.
    lost: String,
}

impl Orders {
    pub async fn place(admin: &Client, product: &str) -> Orders {
        let (app, place) = (App::start().await, || Box::pin(admin.order_to_ship(product)));
        admin.turn_labels_on(&app).await;
        let (bought, voided, lost) = tokio::join!(place(), place(), place());
        admin.buy_labels(&[&voided]).await;
        admin.labels_in(&voided, &["BOUGHT"]).await;
        Orders { app, bought, voided, lost }
    }

    pub async fn buy_and_void(&self, shop: &Shop, admin: &Client) {
        admin.buy_labels(&[&self.bought, &self.lost]).await;
        admin.mutate("VoidLabel", "", json!({"id": admin.labels_in(&self.voided, &["BOUGHT"]).await})).await;
        self.assert_agreement(admin).await;
        let lose = format!("DELETE FROM orders.labels WHERE order_id = '{}'", self.lost);
        shop.database.owner().await.batch_execute(&lose).await.expect("delete a label");
    }

    pub async fn assert_bought_once(&self, shop: &Shop) {
        let admin = shop.client().signed_in(Role::Admin);
        admin.buy_labels(&[&self.lost]).await;
        self.assert_agreement(&admin).await;
    }

    async fn assert_agreement(&self, admin: &Client) {
        for (order, state) in [(&self.bought, "BOUGHT"), (&self.voided, "VOIDED"), (&self.lost, "BOUGHT")] {
            admin.labels_agree(&self.app, order, &[state]).await;
        }
    }
}
