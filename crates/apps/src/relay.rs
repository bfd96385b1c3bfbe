//! Calls about labels, which the registry makes for the orders service. See ADR 85.

use std::marker::PhantomData;
use std::time::Duration;

use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use service::Error;

use crate::protocol::{BuyLabel, InvalidReply, QuoteLabel, ReadTracking, Request, Standalone, VoidLabel};
use crate::{App, Apps, Capability};

/// How long the orders service waits for the registry.
pub const RELAY_TIMEOUT: Duration = Capability::Labels.timeout().saturating_add(Duration::from_secs(2));

/// A request for an app.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct RelayedCall {
    /// The request's type.
    #[serde(rename = "type")]
    #[garde(skip)]
    pub kind: RelayedType,
    /// The request's data, as the text of a JSON object. The registry fills in its `callbackUrl`.
    #[garde(length(chars, max = 200_000))]
    #[schema(example = "{}")]
    pub data: String,
}

/// The types of requests that can be relayed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub enum RelayedType {
    /// Buys a label.
    #[serde(rename = "label.buy")]
    Buy,
    /// Voids a label.
    #[serde(rename = "label.void")]
    Void,
    /// Reads a parcel's status.
    #[serde(rename = "tracking.read")]
    Track,
    /// Asks for services and prices.
    #[serde(rename = "label.quote")]
    Quote,
}

/// The outcome of a relayed call.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RelayedReply {
    /// The app's valid reply, as JSON text.
    Reply(String),
    /// Why there is no valid reply. The app may still have acted.
    Error(String),
}

/// The data of a request of type `R`, whose reply is validated and then passed on as it is.
#[derive(Serialize)]
#[serde(transparent)]
struct Relayed<R> {
    data: Map<String, Value>,
    #[serde(skip)]
    kind: PhantomData<R>,
}

impl<R: Standalone> Request for Relayed<R> {
    const TYPE: &'static str = R::TYPE;
    const CAPABILITY: Capability = R::CAPABILITY;
    const TIMEOUT: Duration = R::TIMEOUT;
    const MAX_REPLY_KIB: usize = R::MAX_REPLY_KIB;
    const IS_OPTIONAL: bool = R::IS_OPTIONAL;
    type Reply = String;

    fn read_reply(&self, reply: &Value) -> Result<String, InvalidReply> {
        R::read(reply).map(|_| reply.to_string())
    }
}

impl Apps {
    /// Makes a call for another service. A label's key completes `callback_base`.
    pub async fn relay(&self, app: &App, call: RelayedCall, callback_base: &str) -> Result<RelayedReply, Error> {
        let invalid = |_| Error::invalid("data", "invalid", "data must be the text of a JSON object");
        let mut data: Map<String, Value> = json::from_str(&call.data).map_err(invalid)?;
        if !app.capabilities.contains(&Capability::Labels) {
            return Err(Error::conflict("no_label_app", "this app does not have the capability LABELS"));
        }
        let url = format!("{callback_base}{}", data.get("key").and_then(Value::as_str).unwrap_or_default());
        data.entry("callbackUrl").and_modify(|value| *value = url.into());
        let reply = match call.kind {
            RelayedType::Buy => self.call(app, &Relayed::<BuyLabel> { data, kind: PhantomData }).await,
            RelayedType::Void => self.call(app, &Relayed::<VoidLabel> { data, kind: PhantomData }).await,
            RelayedType::Track => self.call(app, &Relayed::<ReadTracking> { data, kind: PhantomData }).await,
            RelayedType::Quote => self.call(app, &Relayed::<QuoteLabel> { data, kind: PhantomData }).await,
        };
        Ok(reply.map_or_else(|error| RelayedReply::Error(error.to_string()), RelayedReply::Reply))
    }
}
