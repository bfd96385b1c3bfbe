//! Generates the client's endpoint constants and its implementation of the trait.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::Type;

use crate::declaration::{Argument, Interface, Operation, Place};

pub fn implement(interface: &Interface) -> TokenStream {
    let Interface { name, client, operations, local_methods } = interface;
    let constants = operations.iter().map(constant);
    let methods = operations.iter().map(|operation| method(interface, operation));
    let local_methods = local_methods.iter().map(|signature| {
        let method = &signature.ident;
        quote!(#signature { self.0.local::<dyn #name>().and_then(|local| local.#method()) })
    });
    quote! {
        impl #client { #(#constants)* }

        #[::service::async_methods]
        impl #name for #client { #(#methods)* #(#local_methods)* }
    }
}

fn constant(operation: &Operation) -> TokenStream {
    let Operation { path, access, .. } = operation;
    let method = format_ident!("{}", operation.method.to_string().to_uppercase());
    let (name, status, action) = (operation.constant(), operation.status(), format!("{method} {path}"));
    let ignores_key = operation.options.ignores_key;
    let checks_if_match = operation.options.params.as_ref().is_some_and(|it| it.to_string().contains("\"If-Match\""));
    quote! {
        #[doc = concat!("`", #action, "`")]
        pub const #name: &'static ::service::Endpoint = &::service::Endpoint {
            service: Self::SERVICE,
            method: ::service::Method::#method,
            path: #path,
            action: #action,
            access: #access,
            success: ::service::api::status(#status),
            ignores_key: #ignores_key,
            checks_if_match: #checks_if_match,
        };
    }
}

fn method(interface: &Interface, operation: &Operation) -> TokenStream {
    let (name, signature, constant) = (&interface.name, &operation.signature, operation.constant());
    let checks = operation.arguments.iter().filter_map(|argument| {
        let (check, name) = (argument.check.as_ref()?, &argument.name);
        Some(quote!(#check(#name)?;))
    });
    let (local_call, call) = (local_call(operation), http_call(operation));
    quote! {
        #signature {
            match self.0.target::<dyn #name>(Self::#constant, caller)? {
                ::service::client::Target::Local(local) => { #local_call }
                ::service::client::Target::Http(http) => { #(#checks)* #call }
            }
        }
    }
}

fn local_call(operation: &Operation) -> TokenStream {
    let (method, constant) = (&operation.signature.ident, operation.constant());
    let arguments = operation.arguments.iter().map(|Argument { name, is_borrowed, .. }| {
        if *is_borrowed { quote!(#name) } else { quote!(::std::clone::Clone::clone(&#name)) }
    });
    let repeats = match operation.options.idempotent {
        true => quote!(::service::Repeats::of_idempotent_work()),
        false => quote!(::service::Repeats::of(Self::#constant, caller)),
    };
    quote! {
        let mut repeats = #repeats;
        loop {
            let error = match local.#method(caller, #(#arguments),*).await {
                Ok(output) => break Ok(output),
                Err(error) => error,
            };
            repeats.after(error).await?;
        }
    }
}

fn http_call(operation: &Operation) -> TokenStream {
    let (constant, options) = (operation.constant(), &operation.options);
    let segments = operation.path_arguments().map(|argument| &argument.name);
    let timeout = options.timeout.iter();
    let request = quote!(http.call(Self::#constant, caller, &[#(#segments.to_string()),*])? #(.timeout(#timeout))*);
    let others = operation.arguments.iter().filter(|argument| !matches!(argument.place, Place::Path));
    if let Some(send) = &options.send {
        let names = others.map(|argument| &argument.name);
        return quote!(#send(#request, #(#names),*).await);
    }
    let inputs = others.map(input);
    let response = match &options.list {
        Some(list) => quote!(#request #(#inputs)*.send::<#list>().await.map(|list| list.items)),
        None => {
            let output = operation.output.as_ref().map_or_else(|| quote!(()), |output| quote!(#output));
            quote!(#request #(#inputs)*.send::<#output>().await)
        }
    };
    let slice = operation.arguments.iter().find(|argument| matches!(argument.ty, Type::Slice(_)));
    match slice {
        Some(Argument { name, place: Place::Ids(_), .. }) => quote! {
            let mut found = Vec::with_capacity(#name.len());
            for #name in #name.chunks(::service::ids::PER_REQUEST) {
                found.extend(#response?);
            }
            Ok(found)
        },
        Some(Argument { name, .. }) => quote!(if #name.is_empty() { Ok(Default::default()) } else { #response }),
        None => response,
    }
}

/// Returns the call that adds an argument to the request.
fn input(Argument { name, place, is_borrowed, .. }: &Argument) -> TokenStream {
    let (borrowed, owned) =
        if *is_borrowed { (quote!(#name), quote!(#name.to_owned())) } else { (quote!(&#name), quote!(#name)) };
    match place {
        Place::Path => quote!(),
        Place::Query => quote!(.query(#borrowed)),
        Place::QueryField(query, field) if field == name && !is_borrowed => quote!(.query(&#query { #field })),
        Place::QueryField(query, field) => quote!(.query(&#query { #field: #owned })),
        Place::Ids(_) => quote!(.query(&::service::IdsQuery { ids: #owned })),
        Place::Json | Place::OptionalJson => quote!(.json(#borrowed)),
        Place::File(content_type) => quote!(.bytes(#content_type, #name)),
    }
}
