//! The form that all mutations have: `name(input: NameInput!): NamePayload!`.

mod options;

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{
    Attribute, Error, FnArg, GenericArgument, Ident, ImplItem, ImplItemFn, ItemImpl, Pat, PathArguments, Result,
    ReturnType, Type,
};

use crate::options::Options;

/// Makes each function of an impl a mutation, and derives its input and payload types from the signature.
///
/// ```ignore
/// /// Changes or cancels incoming stock (CATALOGUE_WRITE).
/// #[mutation(ProductsClient::UPDATE_INCOMING_STOCK, returns(incoming_stock = "The entry after the change"))]
/// async fn update_incoming_stock(
///     scope: &Scope,
///     caller: &Caller,
///     #[graphql(desc = "The entry's id.")] id: IncomingStockId,
///     input: UpdateIncomingStock,
/// ) -> Result<IncomingStock, Error>
/// ```
///
/// A mutation runs these steps, and stops at the first error:
///
/// 1. The access is checked, so that a caller without it learns nothing about the input.
/// 2. An invalid id, amount or idempotency key is refused.
/// 3. The function runs. It may take `ctx`, `scope`, and a `caller` that has the idempotency key. The argument `input`
///    stands for all fields of a service's request, and each other argument is one field.
///
/// An error that the user can correct goes into `userErrors`. Any other is a top-level error.
///
/// | `#[mutation(…)]` | Meaning |
/// |---|---|
/// | `Client::OPERATION` | The caller needs access to this operation |
/// | `require = user()` | The caller must pass this method of `Caller`. Without either check, the service decides |
/// | `returns(field = "…", …)` | The payload's fields, for the function's value or each part of its tuple. A description without a full stop gets "; null if there are userErrors." |
/// | `key = …` | `none` for no `idempotencyKey`. `unneeded`, `random` or a text change its description |
/// | `optional_input` | The argument `input` may be left out |
///
/// Without `returns`, the function returns `()`, or its own payload, which has `user_errors` and a `Default`.
#[proc_macro_attribute]
pub fn mutations(options: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    syn::parse_macro_input!(options as syn::parse::Nothing);
    expand(syn::parse_macro_input!(item)).unwrap_or_else(Error::into_compile_error).into()
}

fn expand(mut item: ItemImpl) -> Result<TokenStream> {
    let (mut types, mut resolvers) = (TokenStream::new(), Vec::new());
    for member in &mut item.items {
        let ImplItem::Fn(function) = member else { return Err(Error::new_spanned(member, "expected a mutation")) };
        resolvers.push(resolver(function, &mut types)?);
    }
    let root = &item.self_ty;
    Ok(quote!(#types #item #[::graphql::Object] impl #root { #(#resolvers)* }))
}

/// Returns the resolver that calls the function, and adds its input and payload to `types`.
fn resolver(function: &mut ImplItemFn, types: &mut TokenStream) -> Result<TokenStream> {
    let options = Options::take(&mut function.attrs)?;
    let is_of_field = |attribute: &mut Attribute| ["doc", "graphql"].iter().any(|name| attribute.path().is_ident(name));
    let attributes: Vec<_> = function.attrs.extract_if(.., is_of_field).collect();
    let ident = function.sig.ident.clone();
    let capitalised = |word: &str| word[..1].to_uppercase() + &word[1..];
    let type_name: String = ident.to_string().split('_').map(capitalised).collect();
    let name = type_name[..1].to_lowercase() + &type_name[1..];
    let (input, payload) = (format_ident!("{type_name}Input"), format_ident!("{type_name}Payload"));

    let (fields, arguments) = take_fields(function)?;
    let (key_field, key) = match &options.key_description {
        Some(doc) => (quote!(#[doc = #doc] idempotency_key: Option<String>), quote!(input.idempotency_key.as_deref())),
        None => (quote!(), quote!(None)),
    };
    let (mut input_type, mut parsed) = (quote!(::graphql::input::Deferred<#input>), quote!(input.0));
    if options.optional_input {
        (input_type, parsed) = (quote!(Option<#input_type>), quote!(input.map_or(Ok(#input::default()), |it| it.0)));
        types.extend(quote!(#[derive(Default)]));
    }
    let doc = format!("Input for `{name}`.");
    types.extend(quote!(#[doc = #doc] #[derive(::graphql::InputObject)] struct #input { #(#fields,)* #key_field }));
    let success = success(function, &options, &payload, &name, types)?;

    let (resolver, checks) = (format_ident!("__{ident}"), &options.checks);
    Ok(quote! {
        #(#attributes)*
        #[allow(unused_variables, clippy::needless_update, reason = "some take no caller, or return no field")]
        async fn #resolver(
            &self,
            ctx: &::graphql::Context<'_>,
            #[graphql(desc = "The mutation's input.")] input: #input_type,
        ) -> ::graphql::Result<#payload> {
            let scope = Scope::of_mutation(ctx);
            let accept = || -> ::std::result::Result<_, ::service::Error> {
                #(#checks?;)*
                let input = ::gateway_core::errors::valid(#parsed)?;
                Ok((scope.caller_with_key(#key)?, input))
            };
            let error = match accept() {
                Ok((ref caller, input)) => match Self::#ident(#(#arguments),*).await {
                    #success,
                    Err(error) => error,
                },
                Err(error) => error,
            };
            Ok(#payload { user_errors: ::gateway_core::errors::user_errors(error)?, ..Default::default() })
        }
    })
}

/// Returns the input's fields and the arguments of the call, and removes the fields' attributes from the function.
fn take_fields(function: &mut ImplItemFn) -> Result<(Vec<TokenStream>, Vec<TokenStream>)> {
    let (mut fields, mut arguments) = (Vec::new(), Vec::new());
    for argument in &mut function.sig.inputs {
        let FnArg::Typed(argument) = argument else { return Err(Error::new_spanned(argument, "expected no `self`")) };
        let Pat::Ident(pattern) = &*argument.pat else { return Err(Error::new_spanned(argument, "expected a name")) };
        let (ident, ty, attributes) = (&pattern.ident, &argument.ty, std::mem::take(&mut argument.attrs));
        match ident.to_string().as_str() {
            supplied @ ("ctx" | "scope" | "caller") => {
                arguments.push(supplied.parse()?);
                continue;
            }
            "input" => fields.push(quote!(#[graphql(flatten)] #ident: #ty)),
            _ => fields.push(quote!(#(#attributes)* #ident: #ty)),
        }
        arguments.push(quote!(input.#ident));
    }
    Ok((fields, arguments))
}

/// Returns the arm that makes a payload of the function's value, and adds the payload to `types` unless it is that value.
fn success(
    function: &ImplItemFn,
    options: &Options,
    payload: &Ident,
    name: &str,
    types: &mut TokenStream,
) -> Result<TokenStream> {
    let value = value_type(&function.sig.output)
        .ok_or_else(|| Error::new_spanned(&function.sig, "expected a `Result<_, Error>`"))?;
    let (fields, docs): (Vec<_>, Vec<_>) = options.returns.iter().cloned().unzip();
    let parts: Vec<&Type> = match value {
        Type::Tuple(tuple) => tuple.elems.iter().collect(),
        _ if fields.is_empty() => return Ok(quote!(Ok(payload) => return Ok(payload))),
        _ => vec![value],
    };
    if parts.len() != fields.len() {
        return Err(Error::new_spanned(value, "`returns` must name each part of this type"));
    }
    let doc = format!("The result of `{name}`.");
    types.extend(quote! {
        #[doc = #doc]
        #[derive(Default, ::graphql::SimpleObject)]
        struct #payload {
            #(#[doc = #docs] #fields: Option<#parts>,)*
            /// Why the mutation failed; empty on success.
            user_errors: Vec<::gateway_core::errors::UserError>,
        }
    });
    let pattern = if let [only] = fields.as_slice() { quote!(#only) } else { quote!((#(#fields),*)) };
    Ok(quote!(Ok(#pattern) => return Ok(#payload { #(#fields: Some(#fields),)* user_errors: Vec::new() })))
}

/// Returns the `T` of `-> Result<T, Error>`.
fn value_type(output: &ReturnType) -> Option<&Type> {
    let ReturnType::Type(_, result) = output else { return None };
    let Type::Path(result) = &**result else { return None };
    let PathArguments::AngleBracketed(generics) = &result.path.segments.last()?.arguments else { return None };
    if let GenericArgument::Type(value) = generics.args.first()? { Some(value) } else { None }
}
