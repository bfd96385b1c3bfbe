//! Input objects and arguments.

use proc_macro2::{TokenStream, TokenTree};
use quote::quote;
use syn::{Attribute, Error, Field, ItemStruct, Result, Type};

use crate::options::{OF_FIELD, OF_STRUCT, Options, optional};

/// Returns an expression of the type `InputValue`.
pub fn input_value(options: &Options, name: &str, ty: &Type) -> TokenStream {
    described(options, name, &quote!(<#ty as ::graphql::input::Input>::TYPE))
}

fn described(options: &Options, name: &str, ty: &TokenStream) -> TokenStream {
    let (texts, default, is_secret) = (options.texts(name), optional(&options.default), options.secret);
    quote!(::graphql::description::InputValue {
        #texts,
        ty: #ty,
        default: #default,
        is_secret: #is_secret,
    })
}

pub fn object(item: &ItemStruct) -> Result<TokenStream> {
    let names: Vec<_> = item.fields.iter().flat_map(|field| &field.ident).map(ToString::to_string).collect();
    let mut options = Options::among(&item.attrs, OF_STRUCT, &names)?;
    options.name = options.input_name.take().or(options.name);
    let (mut fields, mut values) = (Vec::new(), Vec::new());
    for member in &item.fields {
        let (options, ty) = (Options::among(&member.attrs, OF_FIELD, &names)?, &member.ty);
        let ident = member.ident.as_ref().ok_or_else(|| Error::new_spanned(member, "expected a named field"))?;
        if options.skip || options.skip_input {
            values.push(quote!(#ident: Default::default()));
        } else if options.flatten {
            fields.push(quote!(Flattened(<#ty as ::graphql::input::Input>::TYPE)));
            values.push(quote!(#ident: ::graphql::input::FromFields::from_fields(fields)?));
        } else {
            let (name, default) = (options.field_name(ident), optional(&options.default));
            let value = quote!(fields.take(#name, #default)?);
            let (field, value) = if let Some(with) = &options.with {
                (
                    described(&options, &name, &quote!(::graphql::input::type_before::<_, #ty>(#with))),
                    quote!(#with(#value)),
                )
            } else if let Some(absent) = serde_default(item, member, &options)? {
                let optional = syn::parse_quote!(Option<#ty>);
                (
                    input_value(&options, &name, &optional),
                    quote!(match #value { Some(value) => value, None => #absent }),
                )
            } else {
                (input_value(&options, &name, ty), value)
            };
            fields.push(quote!(Own(#field)));
            values.push(quote!(#ident: #value));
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

            fn parse(value: Option<::graphql::Value>) -> ::graphql::input::Parsed<Self> {
                let mut fields =
                    ::graphql::input::InputFields::of(value, <Self as ::graphql::input::Input>::TYPE)?;
                ::graphql::input::FromFields::from_fields(&mut fields)
            }
        }

        impl ::graphql::input::FromFields for #ident {
            fn from_fields(fields: &mut ::graphql::input::InputFields) -> ::graphql::input::Parsed<Self> {
                Ok(Self { #(#values),* })
            }
        }
    })
}

/// Returns the value of a field that is not an `Option`, but that `#[serde(default)]` lets a request leave out.
fn serde_default(item: &ItemStruct, field: &Field, options: &Options) -> Result<Option<TokenStream>> {
    let is_option = matches!(&field.ty, Type::Path(ty) if ty.path.segments[0].ident == "Option");
    if is_option || options.required || options.default.is_some() {
        return Ok(None);
    }
    let ident = &field.ident;
    Ok(match (default_function(&field.attrs)?, default_function(&item.attrs)?) {
        (Some(of_field), _) => Some(quote!(#of_field())),
        (None, of_struct) => of_struct.map(|of_struct| quote!({ let all: Self = #of_struct(); all.#ident })),
    })
}

fn default_function(attributes: &[Attribute]) -> Result<Option<TokenStream>> {
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("serde")) {
        let tokens = attribute.meta.require_list()?.tokens.clone().into_iter();
        match tokens.skip_while(|token| token.to_string() != "default").collect::<Vec<_>>().as_slice() {
            [] => {}
            [_, equals, TokenTree::Literal(path), ..] if equals.to_string() == "=" => {
                return syn::parse2::<syn::LitStr>(quote!(#path))?.parse().map(Some);
            }
            _ => return Ok(Some(quote!(Default::default))),
        }
    }
    Ok(None)
}
