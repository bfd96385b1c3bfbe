//! Generates the REST routes of a trait.

use proc_macro2::TokenStream;
use quote::quote;

use crate::declaration::{Argument, Interface, Operation, Place};

pub fn implement(interface: &Interface) -> TokenStream {
    let Interface { name, client, operations, .. } = interface;
    let routes = operations.iter().map(|operation| {
        let constant = operation.constant();
        let response = match &operation.options.respond {
            Some(respond) => quote!(#respond(service, caller, request)),
            None => response(operation),
        };
        quote! {
            ::service::api::Route {
                endpoint: #client::#constant,
                respond: |service, caller, request| Box::pin(#response),
            }
        }
    });
    quote! {
        impl ::service::api::Interface for dyn #name {
            #[allow(unused_mut, unused_variables)]
            fn routes() -> Vec<::service::api::Route<Self>> {
                vec![#(#routes),*]
            }

            fn calling(client: ::service::Client) -> ::std::sync::Arc<Self> {
                ::std::sync::Arc::new(#client::from(client))
            }
        }
    }
}

/// Parses path, query and body, in that order, and calls the service.
fn response(operation: &Operation) -> TokenStream {
    let (names, types): (Vec<_>, Vec<_>) = operation.path_arguments().map(|it| (&it.name, it.owned_type())).unzip();
    let path = match (names.as_slice(), types.as_slice()) {
        ([], _) => quote!(),
        ([name], [ty]) => quote!(let #name: #ty = request.path().await?;),
        _ => quote!(let (#(#names),*): (#(#types),*) = request.path().await?;),
    };
    let (queries, bodies) = (operation.arguments.iter().map(query), operation.arguments.iter().map(body));
    let arguments = operation.arguments.iter().map(
        |Argument { name, is_borrowed, .. }| {
            if *is_borrowed { quote!(&#name) } else { quote!(#name) }
        },
    );
    let (method, status) = (&operation.signature.ident, operation.status());
    let call = quote!(service.#method(&caller, #(#arguments),*).await?);
    let response = match (&operation.output, &operation.options.list) {
        (None, _) => quote!(#call; Ok(::service::api::empty(#status))),
        (Some(_), None) => quote!(Ok(::service::api::json(#status, &#call))),
        (Some(_), Some(list)) => quote!(Ok(::service::api::json(#status, &#list { items: #call }))),
    };
    quote!(async move { let mut request = request; #path #(#queries)* #(#bodies)* #response })
}

fn query(argument: &Argument) -> TokenStream {
    let (name, ty) = (&argument.name, argument.owned_type());
    match &argument.place {
        Place::Query => quote!(let #name: #ty = request.query()?;),
        Place::QueryField(query, field) => quote!(let #name = request.query::<#query>()?.#field;),
        Place::Ids(id) => quote!(let #name = request.query::<::service::IdsQuery<#id>>()?.ids;),
        Place::Path | Place::Json | Place::OptionalJson | Place::File(_) => quote!(),
    }
}

fn body(argument: &Argument) -> TokenStream {
    let (name, ty) = (&argument.name, argument.owned_type());
    match &argument.place {
        Place::Json => quote!(let #name: #ty = request.json().await?;),
        Place::OptionalJson => quote!(let #name: #ty = request.optional_json().await?.unwrap_or_default();),
        Place::File(_) => quote!(let #name = request.bytes().await?;),
        Place::Path | Place::Query | Place::QueryField(..) | Place::Ids(_) => quote!(),
    }
}
