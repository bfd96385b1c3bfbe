//! The replies of apps, each under the hash of its app and request, and the lookups that those requests need. No I/O.

use std::any::Any;
use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;

use apps::protocol::Request;
use apps::{App, Capability};
use database::BoxFuture;
use domain::AppId;
use service::Error;
use uuid::Uuid;

use super::Directory;
use super::facts::{Facts, Subject};

/// A valid reply. Its key decides its type.
pub type Reply = Arc<dyn Any + Send + Sync>;

/// A call that has not been made yet.
#[derive(Clone)]
pub struct Call {
    pub target: Target,
    pub start: Start,
}

/// The receiver of a call.
#[derive(Clone, Copy)]
pub enum Target {
    App(AppId, Capability),
    Facts,
    /// The redemptions, which a quote must not read from its cache.
    Claims,
}

type Start = Arc<dyn Fn(Arc<Directory>) -> BoxFuture<'static, Option<Reply>> + Send + Sync>;

/// The results of the calls for one request to the cart service. `None` is a failed call.
#[derive(Debug, Clone, Default)]
pub struct Replies(pub(super) HashMap<Uuid, Option<Reply>>);

impl Replies {
    /// Returns an app's reply to exactly this request; `None` if the call failed. Errors: 503 caused by [`Pending`].
    pub fn to<R>(&self, app: &App, request: &R) -> Result<Option<&R::Reply>, Error>
    where
        R: Request + Clone + Send + 'static,
        R::Reply: Send + Sync + 'static,
    {
        let input = serde_json::to_vec(&(app.version, R::TYPE, request)).map_err(Error::internal)?;
        let key = Uuid::new_v5(&app.id.uuid(), &input);
        if let Some(reply) = self.0.get(&key) {
            return Ok(reply.as_deref().and_then(|reply| reply.downcast_ref()));
        }
        let (target, app, request) = (Target::App(app.id, R::CAPABILITY), app.clone(), request.clone());
        let start: Start = Arc::new(move |directory| {
            let (app, request) = (app.clone(), request.clone());
            // The call logs the reason for a failure.
            Box::pin(async move { Some(Arc::new(directory.apps.call(&app, &request).await.ok()?) as Reply) })
        });
        Err(pending(key, target, start))
    }

    /// Returns the facts about a purchase; `None` if they could not be fetched. Errors: 503 caused by [`Pending`].
    pub(super) fn facts(&self, subject: Subject) -> Result<Option<&Facts>, Error> {
        let key = Uuid::new_v5(&Uuid::nil(), &serde_json::to_vec(&subject).map_err(Error::internal)?);
        if let Some(reply) = self.0.get(&key) {
            return Ok(reply.as_deref().and_then(|reply| reply.downcast_ref()));
        }
        let start: Start = Arc::new(move |directory| {
            let subject = subject.clone();
            Box::pin(async move { looked_up(directory.facts(&subject).await.map(|it| Arc::new(it) as Reply)) })
        });
        Err(pending(key, Target::Facts, start))
    }

    /// Returns those of these redemption keys that an order holds. Errors: 503, which [`Pending`] may cause.
    pub(super) fn claimed(&self, keys: Vec<String>) -> Result<&[String], Error> {
        if keys.is_empty() {
            return Ok(&[]);
        }
        let key = Uuid::new_v5(&Uuid::max(), keys.join(" ").as_bytes());
        if let Some(reply) = self.0.get(&key) {
            let claimed = reply.as_deref().and_then(|reply| reply.downcast_ref::<Vec<String>>());
            return claimed.map(Vec::as_slice).ok_or_else(|| Error::unavailable("the redemptions could not be read"));
        }
        let start: Start = Arc::new(move |directory| {
            let keys = keys.clone();
            Box::pin(async move { looked_up(directory.claimed(&keys).await.map(|it| Arc::new(it) as Reply)) })
        });
        Err(pending(key, Target::Claims, start))
    }
}

fn pending(key: Uuid, target: Target, start: Start) -> Error {
    Error::unavailable(Pending(HashMap::from([(key, Call { target, start })])))
}

fn looked_up(result: Result<Reply, Error>) -> Option<Reply> {
    result.inspect_err(|error| tracing::warn!(%error, "a lookup for apps failed")).ok()
}

/// The cause of the error for a price that needs the replies to these calls.
#[derive(thiserror::Error)]
#[error("an app has not been called yet")]
pub struct Pending(pub(super) HashMap<Uuid, Call>);

impl Pending {
    /// Returns the calls that would resolve this error.
    pub fn of(error: &Error) -> Option<&Pending> {
        std::error::Error::source(error)?.downcast_ref()
    }

    /// Collects results, and joins their pending calls so that they run concurrently.
    pub fn join<T>(results: impl IntoIterator<Item = Result<T, Error>>) -> Result<Vec<T>, Error> {
        let (mut values, mut calls) = (Vec::new(), HashMap::new());
        for result in results {
            match result {
                Ok(value) => values.push(value),
                Err(error) => calls.extend(Pending::of(&error).map(|pending| pending.0.clone()).ok_or(error)?),
            }
        }
        if calls.is_empty() { Ok(values) } else { Err(Error::unavailable(Pending(calls))) }
    }
}

impl fmt::Debug for Pending {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Pending({} calls)", self.0.len())
    }
}
