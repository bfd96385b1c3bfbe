//! A small service with an operation for each kind of access and input.

use std::sync::Arc;

use axum::body::Bytes;
use domain::{ProductId, UserId};
use serde::{Deserialize, Serialize};
use service::{Api, Caller, Error, Page, PageQuery, async_methods};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Thing {
    pub name: String,
    pub count: u32,
    pub place: Place,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Place {
    pub city: String,
}

service::client! {
    /// Calls the service.
    ThingsClient, "things"
}

#[service::api(client = ThingsClient, tag = "things")]
pub trait ThingsApi: Send + Sync {
    #[post("/things", admin, status = 201, errors(409 = "The name is taken"))]
    async fn create(&self, caller: &Caller, thing: Thing) -> Result<Thing, Error>;

    #[get("/things", public)]
    async fn list(&self, caller: &Caller, page: &PageQuery) -> Result<Page<u32>, Error>;

    #[get("/things/{id}", public, id = "get_thing")]
    async fn thing(&self, caller: &Caller, id: ProductId) -> Result<ProductId, Error>;

    #[get("/batch", public)]
    async fn batch_sizes(&self, caller: &Caller, ids: &[ProductId]) -> Result<Vec<usize>, Error>;

    #[get("/mine", signed_in)]
    async fn mine(&self, caller: &Caller) -> Result<Option<UserId>, Error>;

    #[post("/maybe", anonymous, ignores_key)]
    async fn maybe(&self, caller: &Caller, #[optional] thing: Thing) -> Result<String, Error>;

    /// Counts things ({access}).
    #[get("/count", staff(OrdersRead))]
    async fn count(&self, caller: &Caller) -> Result<u32, Error>;

    #[put("/images/{name}", staff(CatalogueWrite, SettingsWrite))]
    async fn upload(&self, caller: &Caller, name: &str, #[file("image/*")] image: Bytes) -> Result<String, Error>;
}

struct Things;

#[async_methods]
impl ThingsApi for Things {
    async fn create(&self, _: &Caller, thing: Thing) -> Result<Thing, Error> {
        Ok(thing)
    }

    async fn list(&self, _: &Caller, page: &PageQuery) -> Result<Page<u32>, Error> {
        let after = page.after::<u32>()?.map_or(0, |last| last + 1);
        let rows = usize::try_from(page.rows()?).map_err(Error::internal)?;
        Page::new(page, (after..10).take(rows).collect(), |n| *n)
    }

    async fn thing(&self, _: &Caller, id: ProductId) -> Result<ProductId, Error> {
        Ok(id)
    }

    async fn batch_sizes(&self, _: &Caller, ids: &[ProductId]) -> Result<Vec<usize>, Error> {
        Ok(vec![ids.len()])
    }

    async fn mine(&self, caller: &Caller) -> Result<Option<UserId>, Error> {
        Ok(caller.user_id())
    }

    async fn maybe(&self, _: &Caller, thing: Thing) -> Result<String, Error> {
        Ok(thing.name)
    }

    async fn count(&self, _: &Caller) -> Result<u32, Error> {
        Ok(10)
    }

    async fn upload(&self, _: &Caller, name: &str, image: Bytes) -> Result<String, Error> {
        Ok(format!("{name}: {} bytes", image.len()))
    }
}

pub fn api() -> Api {
    Api::default().with::<dyn ThingsApi>(Arc::new(Things))
}
