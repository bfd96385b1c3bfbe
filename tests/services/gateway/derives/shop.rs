//! One small schema, declared from the same tokens with async-graphql's macros and with ours.

/// `$wait` is `async` for the library, which accepts no other resolver.
macro_rules! shop {
    ($macros:ident $($wait:ident)?) => {
        use std::borrow::Cow;
        use std::sync::{Arc, Mutex};

        use async_graphql::{Context, Error, ErrorExtensions, ID, Result};
        use $macros::{ComplexObject, Enum, InputObject, MergedObject, Object, SimpleObject};

        /// How a product is sold.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
        #[graphql(name = "SaleUnit")]
        pub enum Unit {
            /// One at a time.
            ByPiece,
            #[graphql(name = "KG")]
            Kilogram,
            #[graphql(deprecation = "Use `KG`.")]
            Pound,
        }

        /// A size.
        ///
        /// It is both an "input" and an output.
        #[derive(Debug, Clone, Default, SimpleObject, InputObject)]
        #[graphql(name = "Dimensions", input_name = "DimensionsInput")]
        pub struct Size {
            #[doc = concat!("At most ", 200, ".")]
            #[graphql(default = 1)]
            width_cm: u8,
            #[graphql(skip_input)]
            is_bulky: bool,
        }

        #[derive(Clone, SimpleObject)]
        pub struct Stock {
            on_hand: u32,
        }

        /// Something to buy.
        #[derive(Clone, SimpleObject)]
        #[graphql(complex)]
        pub struct Product {
            #[graphql(flatten)]
            stock: Stock,
            id: ID,
            /// The name.
            #[graphql(name = "title")]
            name: String,
            #[graphql(deprecation = "Use `title`.", complexity = 7)]
            label: Option<String>,
            r#type: Unit,
            weight: f64,
            sizes: Vec<Option<Size>>,
            shelves: Arc<Vec<Vec<i64>>>,
            #[graphql(skip)]
            cost: u32,
        }

        #[ComplexObject]
        impl Product {
            /// Fails for the product 2.
            $($wait)? fn margin(&self) -> Result<u32> {
                let error = Error::new("no cost").extend_with(|_, extensions| extensions.set("code", "NO_COST"));
                if self.cost == 2 { Err(error) } else { Ok(self.cost) }
            }

            $($wait)? fn optional_margin(&self) -> Result<Option<u32>> {
                if self.cost == 2 { Err("no cost".into()) } else { Ok(None) }
            }

            #[graphql(name = "slug", deprecation = "Use `id`.")]
            $($wait)? fn borrowed(&self) -> &str {
                &self.name
            }

            $($wait)? fn own_stock(&self) -> Cow<'_, Stock> {
                Cow::Borrowed(&self.stock)
            }

            async fn next(&self) -> Option<Box<Product>> {
                tokio::task::yield_now().await;
                (self.cost < 3).then(|| Box::new(product(self.cost + 1)))
            }
        }

        fn product(id: u32) -> Product {
            Product {
                stock: Stock { on_hand: id * 10 },
                id: id.into(),
                name: format!("Tea {id}"),
                label: (id == 1).then(|| "New".to_owned()),
                r#type: [Unit::ByPiece, Unit::Kilogram, Unit::Pound][id as usize % 3],
                weight: 0.5,
                sizes: vec![Some(Size::default()), None],
                shelves: Arc::new(vec![vec![i64::MAX], vec![]]),
                cost: id,
            }
        }

        #[derive(Debug, InputObject)]
        #[allow(dead_code, reason = "only printed")]
        pub struct Login {
            #[graphql(secret)]
            password: Option<String>,
        }

        /// Changes to a product.
        #[derive(Debug, InputObject)]
        #[graphql(name = "ProductInput")]
        #[allow(dead_code, reason = "only printed")]
        pub struct Changes {
            id: ID,
            /// Null removes it.
            #[graphql(name = "title")]
            name: MaybeText,
            #[graphql(flatten)]
            login: Login,
            #[graphql(default = true)]
            is_active: bool,
            #[graphql(default = "en", deprecation = "Ignored.")]
            language: String,
            unit: Option<Unit>,
            weight: Option<f64>,
            sizes: Option<Vec<Size>>,
            #[graphql(skip)]
            revision: u32,
        }

        #[derive(Default)]
        pub struct Catalogue;

        #[Object]
        impl Catalogue {
            /// Lists products.
            #[graphql(complexity = "first as usize * child_complexity + 2")]
            async fn products(&self, #[graphql(default = 3, desc = "The page size.")] first: u8) -> Vec<Product> {
                tokio::task::yield_now().await;
                (1..=first.into()).map(product).collect()
            }

            #[graphql(complexity = 5)]
            $($wait)? fn product(&self, #[graphql(name = "number")] id: u16) -> Option<Product> {
                (id > 0).then(|| product(id.into()))
            }
        }

        #[derive(Default)]
        pub struct Echo;

        #[Object]
        impl Echo {
            $($wait)? fn echo(
                &self,
                small_numbers: Option<Vec<Vec<u8>>>,
                units: Option<Vec<Option<Unit>>>,
                note: MaybeText,
                #[graphql(default = 4)] limit: Option<i32>,
                #[graphql(secret, deprecation = "Use a header.")] token: Option<String>,
            ) -> String {
                format!("{small_numbers:?} {units:?} {note:?} {limit:?} {token:?}")
            }
        }

        /// The root.
        #[derive(Default, MergedObject)]
        #[graphql(name = "Query")]
        pub struct Queries(Catalogue, Echo);

        #[derive(Default)]
        pub struct Mutations(Mutex<Vec<u8>>);

        /// All changes.
        #[Object(name = "Mutation")]
        impl Mutations {
            $($wait)? fn change(&self, ctx: &Context<'_>, input: Changes) -> String {
                format!("{}: {input:?}", ctx.field().name())
            }

            /// Returns the calls so far. Concurrent ones would end in the order of their delays.
            async fn append(&self, delay: u8) -> Vec<u8> {
                for _ in 0..delay {
                    tokio::task::yield_now().await;
                }
                let mut calls = self.0.lock().unwrap();
                calls.push(delay);
                calls.clone()
            }
        }
    };
}

pub mod library {
    type MaybeText = async_graphql::MaybeUndefined<String>;

    shop!(async_graphql async);
}

pub mod ours {
    /// Prints as the library's `MaybeUndefined`, for which we use `Option<Option<T>>`.
    #[derive(Debug)]
    enum MaybeText {
        Undefined,
        Null,
        Value(#[expect(dead_code, reason = "only printed")] String),
    }

    graphql::input_as!(MaybeText => Option<Option<String>>, |text| {
        Ok(text.map_or(MaybeText::Undefined, |text| text.map_or(MaybeText::Null, MaybeText::Value)))
    });

    shop!(graphql);
}
