//! Generates an operation's OpenAPI description, with `utoipa::path`.

use proc_macro2::{Literal, TokenStream};
use quote::{ToTokens, format_ident, quote};

use crate::declaration::{Argument, Interface, Operation, Place};

/// Registers each operation for the OpenAPI documents.
pub fn declare(Interface { client, operations, .. }: &Interface) -> TokenStream {
    let declarations = operations.iter().map(|operation| {
        let (constant, description) = (operation.constant(), description(operation));
        quote!(::openapi::declare!(#client::#constant, #description);)
    });
    quote!(#(#declarations)*)
}

/// Returns an expression of the type `openapi::Description`.
fn description(operation: &Operation) -> TokenStream {
    let Operation { docs, method, path, options, arguments, .. } = operation;
    let id = options.id.as_ref().map_or_else(|| operation.signature.ident.to_string(), |id| id.value());
    let tag = options.tag.as_ref().map_or_else(|| quote!(None), |tag| quote!(Some(#tag)));
    let params = options.params.clone().unwrap_or_else(|| {
        let params = arguments.iter().filter_map(parameter);
        quote!(#(#params),*)
    });
    let params = (!params.is_empty()).then(|| quote!(params(#params),));
    let body = options.request_body.clone().or_else(|| arguments.iter().find_map(body)).into_iter();
    let success = options.responses.clone().unwrap_or_else(|| success(operation));
    let errors = options.errors.iter().map(|(status, description)| {
        let description = description.iter();
        quote!((status = #status, body = ::service::ErrorBody #(, description = #description)*))
    });
    let (function, described) = (format_ident!("operation"), format_ident!("__path_operation"));
    quote! {{
        #(#docs)*
        #[utoipa::path(#method, path = #path, operation_id = #id, #params #(request_body(#body),)*
            responses(#success #(, #errors)*))]
        #[allow(dead_code)]
        fn #function() {}

        ::openapi::Description::of::<#described>(#tag)
    }}
}

fn parameter(argument: &Argument) -> Option<TokenStream> {
    let name = argument.name.to_string();
    let (ty, bounds) = match &argument.param {
        Some((ty, bounds)) => (ty.to_token_stream(), bounds.clone()),
        None => (argument.owned_type(), quote!()),
    };
    match &argument.place {
        Place::Path => Some(quote!((#name = #ty, Path #bounds))),
        Place::Query => Some(ty),
        Place::QueryField(query, _) if argument.param.is_none() => Some(quote!(#query)),
        Place::QueryField(..) => Some(quote!((#name = #ty, Query #bounds))),
        Place::Ids(_) => Some(quote!(("ids" = inline(#ty), Query #bounds))),
        Place::Json | Place::OptionalJson | Place::File(_) => None,
    }
}

fn body(Argument { ty, place, .. }: &Argument) -> Option<TokenStream> {
    match place {
        Place::Json => Some(quote!(content = #ty)),
        Place::OptionalJson => Some(quote!(content = Option<#ty>)),
        Place::File(content_type) => Some(quote!(content = Vec<u8>, content_type = #content_type)),
        Place::Path | Place::Query | Place::QueryField(..) | Place::Ids(_) => None,
    }
}

fn success(operation: &Operation) -> TokenStream {
    let status = Literal::u16_unsuffixed(operation.status());
    match (&operation.options.list, &operation.output) {
        (Some(list), _) => quote!((status = #status, body = #list)),
        (None, Some(output)) => quote!((status = #status, body = #output)),
        (None, None) => quote!((status = #status)),
    }
}
