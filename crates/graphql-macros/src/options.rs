//! Reads doc comments and `#[graphql(…)]` attributes, and derives GraphQL names.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::ext::IdentExt;
use syn::meta::ParseNestedMeta;
use syn::{Attribute, Error, Expr, ExprLit, Ident, Lit, LitStr, Result};

/// The options that a struct can have. Its two derives read the same attribute.
pub const OF_STRUCT: &[&str] = &["name", "input_name", "complex"];
/// The options that a struct's field can have.
pub const OF_FIELD: &[&str] = &[
    "name",
    "deprecation",
    "desc",
    "complexity",
    "skip",
    "skip_input",
    "skip_output",
    "flatten",
    "nullable",
    "default",
    "required",
    "with",
    "secret",
];

#[derive(Default)]
pub struct Options {
    pub name: Option<String>,
    pub input_name: Option<String>,
    /// A constant expression of the type `&str`.
    pub description: Option<TokenStream>,
    pub deprecation: Option<String>,
    pub complexity: Option<TokenStream>,
    /// An expression of the type `DefaultValue`.
    pub default: Option<TokenStream>,
    /// The function that converts an input field.
    pub with: Option<Expr>,
    pub complex: bool,
    pub skip: bool,
    pub skip_input: bool,
    pub skip_output: bool,
    pub flatten: bool,
    pub nullable: bool,
    pub required: bool,
    pub secret: bool,
}

impl Options {
    /// Errors: an option that is not in `allowed`.
    pub fn of(attributes: &[Attribute], allowed: &[&str]) -> Result<Self> {
        Self::among(attributes, allowed, &[])
    }

    /// As [`Options::of`], for an item whose doc comment may name these `fields`.
    pub fn among(attributes: &[Attribute], allowed: &[&str], fields: &[String]) -> Result<Self> {
        let (mut options, mut lines) = (Self::default(), Vec::new());
        for attribute in attributes {
            if attribute.path().is_ident("graphql") {
                attribute.parse_nested_meta(|meta| options.add(&meta, allowed))?;
            } else if attribute.path().is_ident("doc") {
                let line = attribute.meta.require_name_value()?.value.to_token_stream();
                // A line that is not a literal is a macro call, such as `concat!`.
                let text = syn::parse2::<LitStr>(line.clone()).map(|it| in_graphql_terms(it.value().trim(), fields));
                lines.push(text.map_or(line, ToTokens::into_token_stream));
            }
        }
        if let [first, rest @ ..] = lines.as_slice() {
            options.description = Some(quote!(concat!(#first #(, "\n", #rest)*)));
        }
        Ok(options)
    }

    /// Reads the options of an item that the macro writes again, and removes them from it.
    pub fn take(attributes: &mut Vec<Attribute>, allowed: &[&str]) -> Result<Self> {
        let options = Self::of(attributes, allowed);
        attributes.retain(|attribute| !attribute.path().is_ident("graphql"));
        options
    }

    pub fn add(&mut self, meta: &ParseNestedMeta<'_>, allowed: &[&str]) -> Result<()> {
        let key = meta.path.require_ident()?.to_string();
        let text = || Ok::<_, Error>(Some(meta.value()?.parse::<LitStr>()?.value()));
        match allowed.iter().copied().find(|allowed| *allowed == key) {
            Some("name") => self.name = text()?,
            Some("input_name") => self.input_name = text()?,
            Some("desc") => self.description = Some(text()?.into_token_stream()),
            Some("deprecation") => self.deprecation = text()?,
            Some("complexity") => {
                self.complexity = Some(match meta.value()?.parse()? {
                    Lit::Str(expression) => expression.parse()?,
                    number => number.into_token_stream(),
                });
            }
            Some("default") => self.default = Some(default_value(meta.value()?.parse()?)?),
            Some("with") => self.with = Some(meta.value()?.parse()?),
            Some("complex") => self.complex = true,
            Some("skip") => self.skip = true,
            Some("skip_input") => self.skip_input = true,
            Some("skip_output") => self.skip_output = true,
            Some("required") => self.required = true,
            Some("flatten") => self.flatten = true,
            Some("nullable") => self.nullable = true,
            Some("secret") => self.secret = true,
            _ => return Err(meta.error(format!("expected one of: {}", allowed.join(", ")))),
        }
        Ok(())
    }

    /// Returns an expression of the type `Declaration`.
    pub fn declaration(&self, ident: &Ident) -> TokenStream {
        let name = self.name.clone().unwrap_or_else(|| ident.to_string());
        let (description, path) = (optional(&self.description), format!("::{ident}"));
        quote!(::graphql::description::Declaration {
            name: #name,
            description: #description,
            path: concat!(module_path!(), #path),
        })
    }

    /// Returns the fields `name`, `description` and `deprecation` of a description.
    pub fn texts(&self, name: &str) -> TokenStream {
        let (description, deprecation) = (optional(&self.description), optional(&self.deprecation));
        quote!(name: #name, description: #description, deprecation: #deprecation)
    }

    /// Returns the name of a field or an argument.
    pub fn field_name(&self, ident: &Ident) -> String {
        self.name.clone().unwrap_or_else(|| camel_case(&ident.unraw().to_string()))
    }

    /// Returns the name of an enum's value.
    pub fn value_name(&self, ident: &Ident) -> String {
        self.name.clone().unwrap_or_else(|| {
            let mut name = String::new();
            for letter in ident.unraw().to_string().chars() {
                if letter.is_ascii_uppercase() && !name.is_empty() {
                    name.push('_');
                }
                name.push(letter.to_ascii_uppercase());
            }
            name
        })
    }
}

fn camel_case(name: &str) -> String {
    let mut words = name.split('_').filter(|word| !word.is_empty());
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |name, word| name + &word[..1].to_uppercase() + &word[1..])
}

/// Spells the code spans of a line that REST shares: one of `fields` in camel case, and an error code, which follows
/// "fails with", in upper case.
fn in_graphql_terms(line: &str, fields: &[String]) -> String {
    let mut parts: Vec<String> = line.split('`').map(str::to_owned).collect();
    for index in (1..parts.len()).step_by(2) {
        if parts[index - 1].ends_with("fails with ") {
            parts[index] = parts[index].to_uppercase();
        } else if fields.contains(&parts[index]) {
            parts[index] = camel_case(&parts[index]);
        }
    }
    parts.join("`")
}

pub fn optional(value: &Option<impl ToTokens>) -> TokenStream {
    value.as_ref().map_or_else(|| quote!(None), |value| quote!(Some(#value)))
}

fn default_value(value: Expr) -> Result<TokenStream> {
    let variant = match value {
        Expr::Lit(ExprLit { lit: Lit::Bool(value), .. }) => quote!(Boolean(#value)),
        Expr::Lit(ExprLit { lit: Lit::Int(value), .. }) => quote!(Int(#value)),
        Expr::Lit(ExprLit { lit: Lit::Str(value), .. }) => quote!(String(#value)),
        Expr::Array(list) if list.elems.is_empty() => quote!(EmptyList),
        other => return Err(Error::new_spanned(other, "expected a number, a boolean, a string or []")),
    };
    Ok(quote!(::graphql::description::DefaultValue::#variant))
}
