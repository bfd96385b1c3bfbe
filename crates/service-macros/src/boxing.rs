//! Rewrites async methods to return boxed futures.

use syn::visit_mut::{self, VisitMut};
use syn::{Block, ImplItemFn, Lifetime, Receiver, ReturnType, Signature, TraitItemFn, Type, parse_quote};

/// Visits the methods of a trait or an impl, but no items within their bodies.
pub(crate) struct BoxMethods;

impl VisitMut for BoxMethods {
    fn visit_trait_item_fn_mut(&mut self, method: &mut TraitItemFn) {
        if method.sig.asyncness.is_some() {
            method.attrs.push(parse_quote!(#[allow(clippy::type_complexity)]));
            box_method(&mut method.sig, method.default.as_mut());
        }
    }

    fn visit_impl_item_fn_mut(&mut self, method: &mut ImplItemFn) {
        if method.sig.asyncness.is_some() {
            box_method(&mut method.sig, Some(&mut method.block));
        }
    }
}

fn box_method(signature: &mut Signature, body: Option<&mut Block>) {
    signature.asyncness = None;
    NameLifetimes.visit_signature_mut(signature);
    signature.generics.params.insert(0, parse_quote!('future));
    let output: Type = match &signature.output {
        ReturnType::Default => parse_quote!(()),
        ReturnType::Type(_, output) => (**output).clone(),
    };
    signature.output =
        parse_quote!(-> ::std::pin::Pin<Box<dyn ::std::future::Future<Output = #output> + Send + 'future>>);
    let Some(body) = body else { return };
    let statements = &body.stmts;
    *body = parse_quote!({
        Box::pin(async move {
            // As in an `async fn`, the result is coerced to the declared type.
            if let Some(output) = None::<#output> {
                return output;
            }
            #(#statements)*
        })
    });
}

/// Gives every elided lifetime the name `'future`.
struct NameLifetimes;

impl VisitMut for NameLifetimes {
    fn visit_receiver_mut(&mut self, receiver: &mut Receiver) {
        if let syn::ReceiverKind::Reference(_, lifetime, _) = &mut receiver.kind {
            lifetime.get_or_insert_with(|| parse_quote!('future));
        }
        visit_mut::visit_receiver_mut(self, receiver);
    }

    fn visit_type_reference_mut(&mut self, reference: &mut syn::TypeReference) {
        reference.lifetime.get_or_insert_with(|| parse_quote!('future));
        visit_mut::visit_type_reference_mut(self, reference);
    }

    fn visit_lifetime_mut(&mut self, lifetime: &mut Lifetime) {
        if lifetime.ident == "_" {
            *lifetime = parse_quote!('future);
        }
    }
}
