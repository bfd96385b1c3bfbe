//! Rounding and allocation of minor units. No argument may be negative.

/// 100 %, in parts per million.
pub const HUNDRED_PERCENT: i64 = 1_000_000;

/// Computes `amount * parts / whole`, rounded half up. `parts` is at most twice `whole`.
pub fn share(amount: i64, parts: i64, whole: i64) -> i64 {
    let (amount, parts, whole) = (i128::from(amount), i128::from(parts), i128::from(whole));
    narrow((2 * amount * parts + whole) / (2 * whole))
}

/// Splits `amount` in proportion to `weights`. Each share is rounded down, and the largest remainders get one more
/// unit; a tie goes to the earlier part. All shares are 0 if all weights are.
pub fn allocate(amount: i64, weights: &[i64]) -> Vec<i64> {
    let whole = weights.iter().copied().map(i128::from).sum::<i128>();
    if whole == 0 || amount == 0 {
        return vec![0; weights.len()];
    }
    let exact = |weight: &i64| i128::from(amount) * i128::from(*weight);
    let mut shares: Vec<i64> = weights.iter().map(|weight| narrow(exact(weight) / whole)).collect();
    let mut order: Vec<(i128, usize)> = weights.iter().map(|weight| -(exact(weight) % whole)).zip(0..).collect();
    order.sort_unstable();
    let left = amount - shares.iter().sum::<i64>();
    for ((_, position), _) in order.into_iter().zip(0..left) {
        shares[position] += 1;
    }
    shares
}

fn narrow(share: i128) -> i64 {
    i64::try_from(share).expect("a share is at most twice an amount of money")
}
