//! Objects that are derived from structs, and the impls that all objects have.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Generics, Index, ItemStruct, Member, Result, Type, parse_quote};

use crate::options::{OF_FIELD, OF_STRUCT, Options};

/// An object type. The lists are expressions for the fields of an `ObjectType`.
pub struct Object {
    pub declaration: TokenStream,
    pub fields: Vec<TokenStream>,
    pub computed: TokenStream,
    pub parts: Vec<TokenStream>,
    /// The arms of a `match` on a field's position, which give a `Resolving`. The last takes all other positions.
    pub arms: Vec<TokenStream>,
}

impl Object {
    pub fn implement(self, generics: &Generics, ty: &TokenStream) -> TokenStream {
        let Self { declaration, fields, computed, parts, arms } = self;
        let (parameters, _, bounds) = generics.split_for_impl();
        let parameter = generics.type_params().next().map(|parameter| &parameter.ident);
        let parameter = parameter.map_or_else(|| quote!(None), |ty| quote!(Some(&<#ty as ::graphql::Output>::TYPE)));
        let field = field_method(&arms);
        quote! {
            impl #parameters #ty #bounds {
                fn __object_type() -> &'static ::graphql::description::ObjectType {
                    const {
                        &::graphql::description::ObjectType {
                            declaration: #declaration,
                            parameter: #parameter,
                            fields: &[#(#fields),*],
                            computed: #computed,
                            parts: &[#(#parts),*],
                        }
                    }
                }
            }

            impl #parameters ::graphql::Output for #ty #bounds {
                const TYPE: ::graphql::description::Type =
                    ::graphql::description::Type::Object(Self::__object_type);
            }

            impl #parameters ::graphql::output::Resolve for #ty #bounds {
                fn shape(&self) -> ::graphql::output::Shape<'_> {
                    ::graphql::output::Shape::Object(self)
                }
            }

            impl #parameters ::graphql::output::Fields for #ty #bounds { #field }
        }
    }
}

/// Returns the method of `Fields` and `ComputedFields`.
pub fn field_method(arms: &[TokenStream]) -> TokenStream {
    quote! {
        #[allow(unused_variables)]
        fn field<'call>(
            &'call self,
            index: usize,
            call: &::graphql::input::Call<'call>,
        ) -> ::graphql::ServerResult<::graphql::output::Resolving<'call>> {
            use ::graphql::output::Resolving;
            Ok(match index { #(#arms,)* })
        }
    }
}

/// The last arm of an object without computed fields.
pub fn no_other_field() -> TokenStream {
    quote!(_ => unreachable!())
}

/// Returns an expression of the type `ObjectField`. `prelude` has the statements that the field's cost needs.
pub fn field(
    options: &Options,
    name: &str,
    ty: &Type,
    arguments: &[TokenStream],
    prelude: &TokenStream,
) -> TokenStream {
    let texts = options.texts(name);
    let complexity = options.complexity.as_ref().map_or_else(
        || quote!(None),
        |cost| {
            quote!({
                #[allow(unused_variables)]
                fn complexity(
                    __ctx: &::graphql::VisitorContext<'_>,
                    __variables: &[::graphql::Positioned<::graphql::parser::types::VariableDefinition>],
                    __field: &::graphql::parser::types::Field,
                    child_complexity: usize,
                ) -> ::graphql::ServerResult<usize> {
                    #prelude
                    Ok(#cost)
                }
                Some(complexity)
            })
        },
    );
    quote!(::graphql::description::ObjectField {
        #texts,
        ty: <#ty as ::graphql::output::Returned>::TYPE,
        arguments: &[#(#arguments),*],
        complexity: #complexity,
    })
}

pub fn simple(item: &ItemStruct) -> Result<TokenStream> {
    let options = Options::of(&item.attrs, OF_STRUCT)?;
    let (mut parts, mut fields, mut members) = (Vec::new(), Vec::new(), Vec::new());
    for (syn::Field { attrs, ty, .. }, member) in item.fields.iter().zip(item.fields.members()) {
        let options = Options::of(attrs, OF_FIELD)?;
        match &member {
            _ if options.skip || options.skip_output => {}
            _ if options.flatten => {
                members.insert(parts.len(), member);
                parts.push(quote!(<#ty as ::graphql::Output>::TYPE));
            }
            Member::Named(ident) => {
                let ty = if options.nullable { &parse_quote!(Option<#ty>) } else { ty };
                fields.push(field(&options, &options.field_name(ident), ty, &[], &quote!()));
                members.push(member);
            }
            Member::Unnamed(_) => {}
        }
    }
    let arm = |(index, member)| quote!(#index => Resolving::Borrowed(&self.#member));
    let mut arms: Vec<_> = members.iter().enumerate().map(arm).collect();
    let (complex, count) = (quote!(<Self as ::graphql::output::ComputedFields>), arms.len());
    let (computed, others) = match options.complex {
        true => (quote!(#complex::FIELDS), quote!(_ => return #complex::field(self, index - #count, call))),
        false => (quote!(&[]), no_other_field()),
    };
    arms.push(others);
    let (ident, (_, arguments, _)) = (&item.ident, item.generics.split_for_impl());
    let object = Object { declaration: options.declaration(ident), fields, computed, parts, arms };
    Ok(object.implement(&item.generics, &quote!(#ident #arguments)))
}

pub fn merged(item: &ItemStruct) -> Result<TokenStream> {
    let (ident, options) = (&item.ident, Options::of(&item.attrs, &["name"])?);
    let parts = item.fields.iter().map(|syn::Field { ty, .. }| quote!(<#ty as ::graphql::Output>::TYPE));
    let arms = (0..item.fields.len()).map(Index::from).map(|index| quote!(#index => Resolving::Borrowed(&self.#index)));
    let object = Object {
        declaration: options.declaration(ident),
        fields: Vec::new(),
        computed: quote!(&[]),
        parts: parts.collect(),
        arms: arms.chain([no_other_field()]).collect(),
    };
    Ok(object.implement(&item.generics, &quote!(#ident)))
}
