//! Reads `#[mutation(…)]`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::meta::ParseNestedMeta;
use syn::{Attribute, Expr, Ident, LitStr, Result};

const KEY: &str = "Idempotency key: repeating the mutation with the same key has no further effect.";

pub struct Options {
    /// Expressions that check the access of `scope.caller`, each of them a `Result`.
    pub checks: Vec<TokenStream>,
    /// The payload's fields, with their descriptions.
    pub returns: Vec<(Ident, String)>,
    /// `None` if the input has no idempotency key.
    pub key_description: Option<String>,
    pub optional_input: bool,
}

impl Options {
    /// Reads a function's options, and removes them from it.
    pub fn take(attributes: &mut Vec<Attribute>) -> Result<Self> {
        let key_description = Some(KEY.to_owned());
        let mut options = Self { checks: Vec::new(), returns: Vec::new(), key_description, optional_input: false };
        for attribute in attributes.extract_if(.., |attribute| attribute.path().is_ident("mutation")) {
            attribute.parse_nested_meta(|meta| options.add(&meta))?;
        }
        Ok(options)
    }

    fn add(&mut self, meta: &ParseNestedMeta<'_>) -> Result<()> {
        let path = &meta.path;
        match path.get_ident().map(Ident::to_string).as_deref() {
            None => self.checks.push(quote!(#path.authorise(&scope.caller))),
            Some("require") => {
                let call: Expr = meta.value()?.parse()?;
                self.checks.push(quote!(scope.caller.#call));
            }
            Some("returns") => meta.parse_nested_meta(|field| {
                let mut description = field.value()?.parse::<LitStr>()?.value();
                if !description.ends_with('.') {
                    description.push_str("; null if there are userErrors.");
                }
                self.returns.push((field.path.require_ident()?.clone(), description));
                Ok(())
            })?,
            Some("key") => self.key_description = key_description(meta)?,
            Some("optional_input") => self.optional_input = true,
            Some(_) => return Err(meta.error("expected an operation, `require`, `returns`, `key` or `optional_input`")),
        }
        Ok(())
    }
}

fn key_description(meta: &ParseNestedMeta<'_>) -> Result<Option<String>> {
    let value = meta.value()?;
    if value.peek(LitStr) {
        return Ok(Some(value.parse::<LitStr>()?.value()));
    }
    match value.parse::<Ident>()?.to_string().as_str() {
        "none" => Ok(None),
        "unneeded" => Ok(Some("Idempotency key. This mutation is safe to repeat with or without one.".to_owned())),
        "random" => Ok(Some(format!("{KEY} Must be a random UUID if the caller is anonymous."))),
        _ => Err(meta.error("expected `none`, `unneeded`, `random` or a description")),
    }
}
