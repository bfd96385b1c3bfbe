//! The derive `Named`. strum does the same, but cannot read serde's attributes, so each name would be declared twice.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Attribute, Error, Expr, ItemEnum, LitStr, Result, Token};

pub fn derive(item: &ItemEnum) -> Result<TokenStream> {
    let (ident, visibility, count) = (&item.ident, &item.vis, item.variants.len());
    let case = option(&item.attrs, "rename_all")?.unwrap_or_else(|| "snake_case".to_owned());
    let mut names = Vec::new();
    for variant in &item.variants {
        let name = variant.ident.to_string();
        names.push(match (option(&variant.attrs, "rename")?, case.as_str()) {
            (Some(own), _) => own,
            (None, "lowercase") => name.to_lowercase(),
            (None, "snake_case") => snake_case(&name),
            (None, "SCREAMING_SNAKE_CASE") => snake_case(&name).to_uppercase(),
            (None, _) => return Err(Error::new_spanned(ident, format!("`Named` does not know the case {case}"))),
        });
    }
    let variants = Vec::from_iter(item.variants.iter().map(|variant| &variant.ident));
    Ok(quote! {
        #[allow(dead_code)]
        impl #ident {
            /// Every value, in the order of their declaration.
            #visibility const ALL: [Self; #count] = [#(Self::#variants),*];

            /// Returns the value's name.
            #visibility fn as_str(self) -> &'static str {
                match self { #(Self::#variants => #names),* }
            }

            /// Returns the value with this name.
            #visibility fn from_name(name: &str) -> Option<Self> {
                match name { #(#names => Some(Self::#variants),)* _ => None }
            }
        }
    })
}

/// Reads `key = "…"` from `#[serde(…)]` or `#[named(…)]`.
fn option(attributes: &[Attribute], key: &str) -> Result<Option<String>> {
    let mut value = None;
    for attribute in attributes.iter().filter(|it| it.path().is_ident("serde") || it.path().is_ident("named")) {
        attribute.parse_nested_meta(|meta| {
            if meta.path.is_ident(key) {
                value = Some(meta.value()?.parse::<LitStr>()?.value());
            } else if meta.input.peek(Token![=]) {
                meta.value()?.parse::<Expr>()?;
            }
            Ok(())
        })?;
    }
    Ok(value)
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}
