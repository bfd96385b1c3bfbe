//! Enums.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Error, ItemEnum, Result};

use crate::options::Options;

pub fn derive(item: &ItemEnum) -> Result<TokenStream> {
    let (ident, options) = (&item.ident, Options::of(&item.attrs, &["name"])?);
    let (mut variants, mut values) = (Vec::new(), Vec::new());
    for variant in &item.variants {
        if variant.discriminant.is_some() || !variant.fields.is_empty() {
            return Err(Error::new_spanned(variant, "expected a variant without fields or a discriminant"));
        }
        let options = Options::of(&variant.attrs, &["name", "deprecation"])?;
        let texts = options.texts(&options.value_name(&variant.ident));
        values.push(quote!(::graphql::description::EnumValue { #texts }));
        variants.push(&variant.ident);
    }
    let declaration = options.declaration(ident);
    Ok(quote! {
        const _: () = {
            use ::graphql::description::{EnumType, Type};

            static ENUM: EnumType = EnumType { declaration: #declaration, values: &[#(#values),*] };

            impl ::graphql::Output for #ident {
                const TYPE: Type = Type::Enum(&ENUM);
            }

            impl ::graphql::output::Resolve for #ident {
                fn shape(&self) -> ::graphql::output::Shape<'_> {
                    ::graphql::output::Shape::Variant(*self as usize)
                }
            }

            impl ::graphql::input::Input for #ident {
                const TYPE: Type = Type::Enum(&ENUM);

                #[inline]
                fn parse(value: Option<::graphql::Value>) -> ::graphql::input::Parsed<Self> {
                    Ok([#(Self::#variants),*][::graphql::input::variant(value, &ENUM)?])
                }
            }
        };
    })
}
