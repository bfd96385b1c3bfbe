//! The `#[service::api]` attribute, which derives REST routes, OpenAPI and a client from a trait (ADR 54).
//!
//! Dropshot's `api_description` does this for its own server, but has no calls within a process. The generated code
//! only converts arguments; everything that operations share is ordinary code in the `service` crate.
//!
//! `async_methods` replaces `async_trait`, to compile faster. `Named` and `Bounds` read what other attributes say.

mod bounds;
mod boxing;
mod client;
mod declaration;
mod named;
mod openapi;
mod route;

use proc_macro2::TokenStream;
use quote::quote;
use syn::visit_mut::VisitMut;
use syn::{Item, ItemTrait, parse_macro_input};

use crate::declaration::Interface;

/// Declares a group of operations: `#[service::api(client = CartClient, tag = "discounts")]` on a trait.
///
/// Each `async fn(&self, caller: &Caller, …) -> Result<T, Error>` has a route, such as
/// `#[post("/discounts", staff(DiscountsWrite), status = 201)]`. Its doc comment is its OpenAPI text, in which
/// `{access}` stands for the permission's name. A method without a route needs a default body.
///
/// | After the path | Meaning |
/// |---|---|
/// | `anonymous`, `public`, `signed_in`, `staff(A, B)`, `any_staff`, `admin`, `own_credentials` | The `service::Access` |
/// | `status = 201` | Status of a success. Default: 200, or 204 for `()` |
/// | `errors(404, 409 = "text")` | Error responses other than the standard ones |
/// | `ignores_key` | A repeated idempotency key runs the operation again |
/// | `idempotent` | Safe to repeat without a key after a database failover, like a GET (`service::Repeats`) |
/// | `id = "…"`, `tag = "…"` | OpenAPI operation id and tag. Default: the method's name, and the trait's tag |
/// | `list = CartList` | Sends the returned `Vec` as this type's `items` |
/// | `timeout = DURATION` | Replaces the client's timeout |
/// | `respond = f`, `send = f` | Hand-written server or client side, for files and headers |
/// | `params(…)`, `request_body(…)`, `responses(…)` | Replace the derived ones, in the syntax of `utoipa::path` |
///
/// An argument that the path names is a path parameter. The others are query parameters in a GET or DELETE, and else
/// the JSON body. A slice is the query parameter `ids`. Arguments must be `Clone`.
///
/// | On an argument | Meaning |
/// |---|---|
/// | `#[query]` | Query parameters, whatever the method |
/// | `#[query(ListCarts.ids)]` | The only field of this query type |
/// | `#[optional]` | A body that may be left out, and then has its default value |
/// | `#[file("text/csv")]` | A body of bytes |
/// | `#[param(String, max_length = 60)]` | The OpenAPI type and bounds of a single parameter |
/// | `#[check(f)]` | Calls `f(argument)?` before a request is sent |
///
/// The client gets an implementation of the trait, and each operation's `service::Endpoint` as a constant, such as
/// `CartClient::CREATE_DISCOUNT`.
#[proc_macro_attribute]
pub fn api(options: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let mut item = parse_macro_input!(item as ItemTrait);
    let interface = Interface::take_from(options.into(), &mut item);
    interface.map_or_else(syn::Error::into_compile_error, |interface| expand(&interface, &item)).into()
}

/// Lets a trait with `async fn` methods be a trait object. Put it on the trait and on each of its impls.
///
/// Unlike `async_trait`, it gives all borrowed arguments one lifetime, and so needs no `where` clause. With lifetime
/// bounds, rustc cannot cache its proofs that futures are `Send`, and repeats them for each method of a service.
///
/// An argument that the body never uses is dropped at the call.
#[proc_macro_attribute]
pub fn async_methods(options: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    parse_macro_input!(options as syn::parse::Nothing);
    let mut item = parse_macro_input!(item as Item);
    boxing::BoxMethods.visit_item_mut(&mut item);
    quote!(#item).into()
}

/// Gives an enum `ALL`, `as_str` and `from_name`, with the names that it has in JSON.
///
/// An enum without serde's `rename_all` has names in snake case, unless it has `#[named(rename_all = "…")]`.
/// Names are stored, so do not rename a released variant.
#[proc_macro_derive(Named, attributes(named))]
pub fn named(item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    named::derive(&parse_macro_input!(item)).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Documents the `length` and `range` rules of a request's `#[garde(…)]` attributes in its OpenAPI schema.
#[proc_macro_derive(Bounds)]
pub fn bounds(item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    bounds::derive(&parse_macro_input!(item)).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Stands in for utoipa's `ToSchema` while no OpenAPI document is generated. See the `openapi` crate.
#[proc_macro_derive(NoSchema, attributes(schema))]
pub fn no_schema(_: proc_macro::TokenStream) -> proc_macro::TokenStream {
    proc_macro::TokenStream::new()
}

/// Stands in for utoipa's `IntoParams`, like [`NoSchema`].
#[proc_macro_derive(NoParams, attributes(param, into_params))]
pub fn no_params(_: proc_macro::TokenStream) -> proc_macro::TokenStream {
    proc_macro::TokenStream::new()
}

fn expand(interface: &Interface, item: &ItemTrait) -> TokenStream {
    let (client, routes) = (client::implement(interface), route::implement(interface));
    let descriptions = openapi::declare(interface);
    quote! {
        #[::service::async_methods]
        #item
        #client
        #routes
        #descriptions
    }
}
