//! A service's API: the implementations of its traits, served as REST routes and to clients in the same process.

mod incoming;

use std::any::Any;
use std::sync::Arc;

use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::{MethodFilter, on};
use database::BoxFuture;
pub use incoming::Incoming;
use serde::Serialize;

use crate::caller::Caller;
use crate::client::Client;
use crate::endpoint::Endpoint;
use crate::error::Error;
use crate::{extract, preconditions};

/// A trait object whose trait has [`macro@crate::api`], such as `dyn CartApi`.
pub trait Interface: Send + Sync + 'static {
    /// Returns a route for each operation.
    fn routes() -> Vec<Route<Self>>;

    /// Returns the implementation that calls `client`.
    fn calling(client: Client) -> Arc<Self>;
}

/// The REST route of one operation.
pub struct Route<T: ?Sized> {
    /// Method, path and access.
    pub endpoint: &'static Endpoint,
    /// Parses the request of an authorised caller, and calls the service.
    pub respond: for<'a> fn(&'a T, Caller, Incoming) -> Responding<'a>,
}

type Responding<'a> = BoxFuture<'a, Result<Response, Error>>;
type Respond = dyn Fn(Caller, Incoming) -> Responding<'static> + Send + Sync;

/// The operations that one service serves.
#[derive(Default)]
pub struct Api {
    router: Router,
    /// An `Arc<dyn Trait>` for each trait.
    implementations: Vec<Arc<dyn Any + Send + Sync>>,
}

impl Api {
    /// Adds a trait's operations: `api.with::<dyn CartApi>(carts)`.
    pub fn with<T: Interface + ?Sized>(mut self, service: Arc<T>) -> Self {
        let implementation: Arc<dyn Any + Send + Sync> = Arc::new(service);
        // Routes use a local client too, because it repeats calls after a failover.
        let service = T::calling(Client::Local(vec![Arc::clone(&implementation)].into()));
        for Route { endpoint, respond } in T::routes() {
            let service = service.clone();
            let respond = move |caller, request| -> Responding<'static> {
                let service = service.clone();
                Box::pin(async move { respond(&service, caller, request).await })
            };
            self = self.route(endpoint, Arc::new(respond));
        }
        self.implementations.push(implementation);
        self
    }

    /// Returns a client that calls these operations directly.
    pub fn client<C: From<Client>>(&self) -> C {
        Client::Local(self.implementations.clone().into()).into()
    }

    /// Returns the REST routes.
    pub fn into_router(self) -> Router {
        self.router
    }

    fn route(self, endpoint: &'static Endpoint, respond: Arc<Respond>) -> Self {
        let handler = move |request: Request| async move {
            preconditions::check(endpoint, request.headers())?;
            let mut request = Incoming::new(request)?;
            let caller = request.authorise(endpoint).await?;
            respond(caller, request).await
        };
        let method = MethodFilter::try_from(endpoint.method.clone()).expect("endpoints have standard methods");
        Self { router: self.router.route(endpoint.path, on(method, handler)), ..self }
    }
}

/// Converts the success status of a declaration. In a constant, any other status fails the build.
pub const fn status(code: u16) -> StatusCode {
    match code {
        200 => StatusCode::OK,
        201 => StatusCode::CREATED,
        202 => StatusCode::ACCEPTED,
        204 => StatusCode::NO_CONTENT,
        _ => panic!("the status must be 200, 201, 202 or 204"),
    }
}

/// Builds a successful response with a JSON body.
pub fn json<T: Serialize>(code: u16, body: &T) -> Response {
    extract::respond(status(code), serde_json::to_vec(body))
}

/// Builds a successful response without a body.
pub fn empty(code: u16) -> Response {
    status(code).into_response()
}
