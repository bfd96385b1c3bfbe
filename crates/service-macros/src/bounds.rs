//! The derive `Bounds`, which reads the limits in garde's attributes. utoipa has its own attributes for them.

use proc_macro2::TokenStream;
use quote::quote;
use syn::punctuated::Punctuated;
use syn::{GenericArgument, ItemStruct, Meta, MetaList, PathArguments, Result, Token, Type};

pub fn derive(item: &ItemStruct) -> Result<TokenStream> {
    let mut bounds = Vec::new();
    for field in &item.fields {
        let name = field.ident.as_ref().map(ToString::to_string);
        for attribute in field.attrs.iter().filter(|it| it.path().is_ident("garde")) {
            collect(attribute.meta.require_list()?, &field.ty, &quote!(#name), &mut bounds)?;
        }
    }
    let ident = &item.ident;
    Ok(quote!(::openapi::declare_bounds!(#ident, [#(#bounds),*]);))
}

/// Adds the limits of the field itself, and not those of a list's items.
fn collect(rules: &MetaList, ty: &Type, field: &TokenStream, bounds: &mut Vec<TokenStream>) -> Result<()> {
    for rule in entries(rules)? {
        let Meta::List(rule) = rule else { continue };
        if rule.path.is_ident("length") || rule.path.is_ident("range") {
            for limit in entries(&rule)? {
                let Meta::NameValue(limit) = limit else { continue };
                let (end, value) = (limit.path.require_ident()?, limit.value);
                bounds.push(quote!(::openapi::Bound::#end(#field, (#value) as i64)));
            }
        } else if let Ok(Meta::List(custom)) = rule.parse_args::<Meta>()
            && custom.path.is_ident("lines")
        {
            let max = custom.tokens;
            bounds.push(quote!(::openapi::Bound::max(#field, (#max) as i64)));
        } else if let Some(inner) = optional(ty).filter(|_| rule.path.is_ident("inner")) {
            collect(&rule, inner, field, bounds)?;
        }
    }
    Ok(())
}

fn entries(list: &MetaList) -> Result<Punctuated<Meta, Token![,]>> {
    list.parse_args_with(Punctuated::parse_terminated)
}

/// Returns the `T` of an `Option<T>`.
fn optional(ty: &Type) -> Option<&Type> {
    let Type::Path(path) = ty else { return None };
    let PathArguments::AngleBracketed(list) = &path.path.segments.last().filter(|it| it.ident == "Option")?.arguments
    else {
        return None;
    };
    if let GenericArgument::Type(inner) = list.args.first()? { Some(inner) } else { None }
}
