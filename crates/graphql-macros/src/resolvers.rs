//! Fields that are resolved by the methods of an impl.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::parse::Parser;
use syn::{Error, FnArg, Ident, ImplItem, ImplItemFn, ItemImpl, Pat, Result, ReturnType, Type};

use crate::inputs::input_value;
use crate::objects::{Object, field, field_method, no_other_field};
use crate::options::{Options, optional};

pub fn object(arguments: TokenStream, mut item: ItemImpl) -> Result<TokenStream> {
    let mut options = Options::of(&item.attrs, &[])?;
    syn::meta::parser(|meta| options.add(&meta, &["name"])).parse2(arguments)?;
    let (fields, arms) = take_fields(&mut item)?;
    let name = if let Type::Path(ty) = &*item.self_ty { ty.path.segments.last() } else { None };
    let name = name.ok_or_else(|| Error::new_spanned(&item.self_ty, "expected the name of a type"))?;
    let declaration = options.declaration(&name.ident);
    let object = Object { declaration, fields, computed: quote!(&[]), parts: Vec::new(), arms };
    let impls = object.implement(&item.generics, &item.self_ty.to_token_stream());
    Ok(quote!(#item #impls))
}

pub fn computed(mut item: ItemImpl) -> Result<TokenStream> {
    let (fields, arms) = take_fields(&mut item)?;
    let (generics, ty, field) = (&item.generics, &item.self_ty, field_method(&arms));
    Ok(quote! {
        #item

        impl #generics ::graphql::output::ComputedFields for #ty {
            const FIELDS: &'static [::graphql::description::ObjectField] = &[#(#fields),*];
            #field
        }
    })
}

/// Returns each method's description, and the arms that call the methods.
fn take_fields(item: &mut ItemImpl) -> Result<(Vec<TokenStream>, Vec<TokenStream>)> {
    // A resolver that never waits would compile a needless state machine.
    item.attrs.push(syn::parse_quote!(#[warn(clippy::unused_async)]));
    let (mut fields, mut arms) = (Vec::new(), Vec::new());
    for (index, member) in item.items.iter_mut().enumerate() {
        let ImplItem::Fn(method) = member else { return Err(Error::new_spanned(member, "expected a resolver")) };
        let (field, call) = take_field(method)?;
        fields.push(field);
        arms.push(match method.sig.asyncness {
            Some(_) => quote!(#index => Resolving::Pending(Box::pin(#call))),
            None => quote!(#index => Resolving::Ready(::graphql::output::Returned::boxed(#call))),
        });
    }
    arms.push(no_other_field());
    Ok((fields, arms))
}

fn take_field(method: &mut ImplItemFn) -> Result<(TokenStream, TokenStream)> {
    let options = Options::take(&mut method.attrs, &["name", "deprecation", "complexity"])?;
    let (mut arguments, mut values, mut prelude) = (Vec::new(), Vec::new(), TokenStream::new());
    for input in &mut method.sig.inputs {
        let FnArg::Typed(input) = input else { continue };
        if matches!(*input.ty, Type::Reference(_)) {
            values.push(quote!(call.ctx));
            continue;
        }
        let Pat::Ident(pattern) = &*input.pat else { return Err(Error::new_spanned(&input.pat, "expected a name")) };
        let argument = Options::take(&mut input.attrs, &["name", "desc", "deprecation", "default", "secret"])?;
        let (ident, ty, index) = (&pattern.ident, &input.ty, arguments.len());
        let (name, default) = (argument.field_name(ident), optional(&argument.default));
        if options.complexity.clone().is_some_and(|cost| mentions(cost, ident)) {
            prelude.extend(quote! {
                let #ident: #ty = ::graphql::input::cost_argument(__ctx, __variables, __field, #name, #default)?;
            });
        }
        values.push(quote!(call.argument(#index)?));
        arguments.push(input_value(&argument, &name, ty));
    }
    let (ident, ReturnType::Type(_, ty)) = (&method.sig.ident, &method.sig.output) else {
        return Err(Error::new_spanned(&method.sig, "a resolver must return a value"));
    };
    Ok((
        field(&options, &options.field_name(ident), ty, &arguments, &prelude),
        quote!(Self::#ident(self, #(#values),*)),
    ))
}

fn mentions(expression: TokenStream, variable: &Ident) -> bool {
    expression.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *variable,
        TokenTree::Group(group) => mentions(group.stream(), variable),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}
