//! Input objects and arguments.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Error, ItemStruct, Result, Type};

use crate::options::{OF_FIELD, OF_STRUCT, Options, optional};

/// Returns an expression of the type `InputValue`.
pub fn input_value(options: &Options, name: &str, ty: &Type) -> TokenStream {
    let (texts, default, is_secret) = (options.texts(name), optional(&options.default), options.secret);
    quote!(::graphql::description::InputValue {
        #texts,
        ty: <#ty as ::graphql::input::Input>::TYPE,
        default: #default,
        is_secret: #is_secret,
    })
}

pub fn object(item: &ItemStruct) -> Result<TokenStream> {
    let mut options = Options::of(&item.attrs, OF_STRUCT)?;
    options.name = options.input_name.take().or(options.name);
    let (mut fields, mut values) = (Vec::new(), Vec::new());
    for member in &item.fields {
        let (options, ty) = (Options::of(&member.attrs, OF_FIELD)?, &member.ty);
        let ident = member.ident.as_ref().ok_or_else(|| Error::new_spanned(member, "expected a named field"))?;
        if options.skip || options.skip_input {
            values.push(quote!(#ident: Default::default()));
        } else if options.flatten {
            fields.push(quote!(Flattened(<#ty as ::graphql::input::Input>::TYPE)));
            values.push(quote!(#ident: fields.flattened()?));
        } else {
            let (name, default) = (options.field_name(ident), optional(&options.default));
            let field = input_value(&options, &name, ty);
            fields.push(quote!(Own(#field)));
            values.push(quote!(#ident: fields.take(#name, #default)?));
        }
    }
    let (ident, declaration) = (&item.ident, options.declaration(&item.ident));
    Ok(quote! {
        impl #ident {
            fn __input_object_type() -> &'static ::graphql::description::InputObjectType {
                const {
                    &::graphql::description::InputObjectType {
                        declaration: #declaration,
                        fields: &[#(::graphql::description::InputField::#fields),*],
                    }
                }
            }
        }

        impl ::graphql::input::Input for #ident {
            const TYPE: ::graphql::description::Type =
                ::graphql::description::Type::InputObject(Self::__input_object_type);

            #[allow(unused_mut)]
            fn parse(value: Option<::graphql::Value>) -> ::graphql::input::Parsed<Self> {
                let mut fields =
                    ::graphql::input::InputFields::of(value, <Self as ::graphql::input::Input>::TYPE)?;
                Ok(Self { #(#values),* })
            }
        }
    })
}
