@import io.groundwork.controller.report.history.RunComparison
@import io.groundwork.controller.report.page.ComparePage
@import java.util.List
@param ComparePage page
@param List<RunComparison.Only> all
@if(all.isEmpty())
  <p class="none">Nothing.</p>
@else
  <div class="scroll">
  <table>
    <thead><tr><th scope="col">Run</th><th scope="col">Host</th><th scope="col">Difference</th></tr></thead>
    <tbody>
    @for(var one : all)
      <tr class="item"><td><span class="badge">${one.inFirst() ? "first" : "second"}</span></td><td class="host">${page.of(one.host())}</td><td class="long">${one.what()}</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
@endif
