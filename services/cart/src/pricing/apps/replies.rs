//! The replies of apps, each under the hash of its app and request. No I/O.

use std::any::Any;
use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;

use apps::protocol::Request;
use apps::{App, Apps, CallError, Capability};
use database::BoxFuture;
use events::AppId;
use service::Error;
use uuid::Uuid;

/// A valid reply. Its key decides its type.
pub type Reply = Arc<dyn Any + Send + Sync>;

/// A call that has not been made yet.
#[derive(Clone)]
pub struct Call {
    pub target: (AppId, Capability),
    pub start: Start,
}

type Start = Arc<dyn Fn(Arc<Apps>) -> BoxFuture<'static, Result<Reply, CallError>> + Send + Sync>;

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
        let (target, app, request) = ((app.id, R::CAPABILITY), app.clone(), request.clone());
        let start: Start = Arc::new(move |apps| {
            let (app, request) = (app.clone(), request.clone());
            Box::pin(async move { Ok(Arc::new(apps.call(&app, &request).await?) as Reply) })
        });
        Err(Error::unavailable(Pending(HashMap::from([(key, Call { target, start })]))))
    }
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
