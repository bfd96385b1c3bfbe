//! Implements an `async_trait` trait by forwarding to inherent methods, which have no lifetime bounds.

use proc_macro2::{Span, TokenStream};
use quote::{format_ident, quote};
use syn::visit_mut::{self, VisitMut};
use syn::{FnArg, Ident, ImplItem, ImplItemFn, ItemImpl, Lifetime, Receiver, ReturnType, TypeReference, parse_quote};

use crate::boxing::BoxMethods;

pub fn expand(mut item: ItemImpl) -> syn::Result<TokenStream> {
    let Some(name) = item.trait_.as_ref().and_then(|(_, path, _)| path.segments.last()) else {
        return Err(syn::Error::new_spanned(item.self_ty, "expected the impl of a trait"));
    };
    let mut bodies = Vec::new();
    for member in &mut item.items {
        if let ImplItem::Fn(method) = member
            && method.sig.asyncness.is_some()
        {
            let mut body = method.clone();
            body.sig.ident = format_ident!("__{}_{}", name.ident.to_string().to_lowercase(), method.sig.ident);
            forward(method, &body.sig.ident);
            BoxMethods.visit_impl_item_fn_mut(&mut body);
            bodies.push(body);
        }
    }
    let ItemImpl { attrs, generics, self_ty, .. } = &item;
    let (parameters, _, bounds) = generics.split_for_impl();
    Ok(quote! {
        #item
        #(#attrs)*
        impl #parameters #self_ty #bounds { #(#bodies)* }
    })
}

/// Gives a method the signature that `async_trait` declares for it, and makes it call `target`.
fn forward(method: &mut ImplItemFn, target: &Ident) {
    let (mut named, mut arguments) = (NameLifetimes::default(), Vec::new());
    for input in &mut method.sig.inputs {
        named.visit_fn_arg_mut(input);
        if let FnArg::Typed(input) = input {
            let argument = format_ident!("argument{}", arguments.len());
            input.pat = parse_quote!(#argument);
            arguments.push(argument);
        }
    }
    let output = match &method.sig.output {
        ReturnType::Default => quote!(()),
        ReturnType::Type(_, output) => quote!(#output),
    };
    let (name, inputs, lifetimes) = (&method.sig.ident, &method.sig.inputs, named.0);
    *method = parse_quote! {
        fn #name<#(#lifetimes: 'future,)* 'future>(#inputs)
            -> ::std::pin::Pin<::std::boxed::Box<dyn ::std::future::Future<Output = #output> + Send + 'future>>
        {
            self.#target(#(#arguments),*)
        }
    };
}

/// Names each elided lifetime, from left to right.
#[derive(Default)]
struct NameLifetimes(Vec<Lifetime>);

impl VisitMut for NameLifetimes {
    fn visit_receiver_mut(&mut self, receiver: &mut Receiver) {
        self.visit_type_mut(&mut receiver.ty);
        if let Some((_, lifetime)) = &mut receiver.reference {
            *lifetime = self.0.last().cloned();
        }
    }

    fn visit_type_reference_mut(&mut self, reference: &mut TypeReference) {
        reference.lifetime.get_or_insert_with(|| parse_quote!('_));
        visit_mut::visit_type_reference_mut(self, reference);
    }

    fn visit_lifetime_mut(&mut self, lifetime: &mut Lifetime) {
        if lifetime.ident == "_" {
            *lifetime = Lifetime::new(&format!("'life{}", self.0.len()), Span::call_site());
            self.0.push(lifetime.clone());
        }
    }
}
